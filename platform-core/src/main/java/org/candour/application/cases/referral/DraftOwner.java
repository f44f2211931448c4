package org.candour.application.cases.referral;

import java.time.Duration;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.crypto.Secret;
import org.candour.application.people.auth.FormDraftService;
import org.candour.domain.tenancy.PartnershipId;

/** The only one who can read an unsent referral. */
public sealed interface DraftOwner {
  PartnershipId partnership();

  /** Returns how long a draft is kept after its last use. */
  Duration retention();

  /** Someone who is not signed in, known by the secret in their cookie. */
  record Visitor(PartnershipId partnership, Secret browser) implements DraftOwner {
    public static final Duration RETENTION = Duration.ofHours(24);

    @Override
    public Duration retention() {
      return RETENTION;
    }
  }

  /** Someone who is signed in. Their drafts follow them to another browser. */
  record Member(TenantUser user) implements DraftOwner {
    @Override
    public PartnershipId partnership() {
      return user.partnership();
    }

    @Override
    public Duration retention() {
      return FormDraftService.RETENTION;
    }
  }
}
