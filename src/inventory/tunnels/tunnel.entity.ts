import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import type { Instant } from '../../kernel/time.ts';
import { count, flag, id, instant, text, word } from '../../platform/database/columns.ts';

/** A host that may call in. Whether it is connected is not stored. */
@Entity('tunnels')
export class Tunnel {
  @PrimaryColumn(id())
  id!: string;

  @Index()
  @Column(id({ name: 'customer_id' }))
  customerId!: string;

  @Index()
  @Column(id({ name: 'invitation_id' }))
  invitationId!: string;

  /** The host itself has reported its name, address and port. */
  @Column(word())
  hostname!: string;

  @Column(word())
  address!: string;

  @Column(count({ name: 'ssh_port' }))
  sshPort!: number;

  /** Of its SSH host key, which it has proven. */
  @Index({ unique: true })
  @Column(word())
  fingerprint!: string;

  /** Whose key the host was given to authorise. */
  @Column(id({ name: 'credential_id' }))
  credentialId!: string;

  /** A node has had it as its route. */
  @Column(flag({ name: 'was_used' }))
  wasUsed!: boolean;

  @Column(count())
  version!: number;

  @Column(instant({ name: 'enrolled_at' }))
  enrolledAt!: Instant;
}

/** The single-use token in one line of an invitation. */
@Entity('invitation_lines')
export class InvitationLine {
  @PrimaryColumn(word({ name: 'token_hash' }))
  tokenHash!: string;

  @Index()
  @Column(id({ name: 'invitation_id' }))
  invitationId!: string;

  @Column(id({ name: 'customer_id' }))
  customerId!: string;

  /** The tunnel that it was spent on. */
  @Column(id({ name: 'tunnel_id', nullable: true }))
  tunnelId!: string | null;

  @Column(instant({ name: 'expires_at' }))
  expiresAt!: Instant;
}

/** A host key of the tunnel server. */
@Entity('tunnel_keys')
export class TunnelKey {
  @PrimaryColumn(word())
  name!: 'first' | 'second';

  @Column(text({ name: 'sealed_private_key' }))
  sealedPrivateKey!: string;
}
