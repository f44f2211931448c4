package org.candour.web.cases.referral;

import java.util.List;
import java.util.Optional;
import org.candour.domain.form.Option;
import org.candour.engine.progress.NationalDeadline;
import org.candour.web.common.form.AnswerLine;

/**
 * View model of the page on which another review in a case is checked before it is opened.
 *
 * @param known the facts that the case already has
 */
public record ReferralCheckPage(
    String type,
    String caseTitle,
    String action,
    Warnings warnings,
    List<String> cautions,
    List<AnswerLine> answers,
    List<AnswerLine> known) {

  /**
   * What the user should know before they send it.
   *
   * @param earlier the cases accessible to the user that seem to concern the same person
   * @param nationalDeadline present if the referral is so late that the national date is the
   *     earlier
   */
  public record Warnings(
      List<EarlierReferral> earlier, Optional<NationalDeadline> nationalDeadline) {
    public static final Warnings NONE = new Warnings(List.of(), Optional.empty());
  }

  /** An earlier referral that seems to concern the same person or family. */
  public record EarlierReferral(
      String reference,
      String href,
      String when,
      boolean sharesRelative,
      List<Option> linkReasons) {}
}
