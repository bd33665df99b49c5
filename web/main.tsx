import { WithFleet } from './service/fleet.tsx';
import '@fontsource-variable/source-sans-3/wght.css';
import './style/frame.css';
import './style/parts.css';
import './style/pages.css';
import { render } from 'preact';
import { Frame } from './frame/frame.tsx';
import { applyTheme } from './frame/preferences.tsx';
import { followLinks } from './frame/address.ts';
import { SignIn } from './pages/sign-in.tsx';
import { isDiscarded, may, me, resumeSession } from './service/session.ts';

const App = () => {
  if (isDiscarded.value) return null;
  if (!me.value) return <SignIn />;
  return may('read') ? (
    <WithFleet>
      <Frame />
    </WithFleet>
  ) : (
    <Frame />
  );
};

applyTheme();
followLinks();
await resumeSession();
render(<App />, document.body);
