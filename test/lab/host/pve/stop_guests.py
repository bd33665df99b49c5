"""Only the lab has this program. It ends all guests of this node."""

import guests

guests.stop_all("removed")
