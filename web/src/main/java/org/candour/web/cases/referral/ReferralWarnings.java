package org.candour.web.cases.referral;

import java.util.List;
import java.util.Optional;
import org.candour.domain.form.Option;
import org.candour.engine.progress.NationalDeadline;

/**
 * What a user should know before they send a referral.
 *
 * @param earlier the cases accessible to the user that seem to concern the same person
 * @param canJoin whether the user can add it to a case, instead of opening one
 * @param nationalDeadline present if the referral is so late that the national date is the earlier
 */
public record ReferralWarnings(
    List<EarlierReferral> earlier, boolean canJoin, Optional<NationalDeadline> nationalDeadline) {
  static final ReferralWarnings NONE = new ReferralWarnings(List.of(), Optional.empty());

  /** Creates the warnings of a referral that cannot be added to a case. */
  public ReferralWarnings(
      List<EarlierReferral> earlier, Optional<NationalDeadline> nationalDeadline) {
    this(earlier, false, nationalDeadline);
  }

  /** An earlier referral that seems to concern the same person or family. */
  public record EarlierReferral(
      String reference,
      String href,
      String when,
      String closureNote,
      boolean sharesRelative,
      List<Option> linkReasons) {}
}
