package org.candour.web.cases.referral;

import java.util.List;
import org.candour.web.common.form.AnswerLine;

/**
 * View model of the page on which a referral is checked before it is sent.
 *
 * @param caseTitle the case that gets another review; empty if the referral opens a new case
 * @param earlier the cases accessible to the user that seem to concern the same person
 * @param known the facts that the case already has
 */
public record ReferralCheckPage(
    String type,
    String caseTitle,
    String action,
    List<EarlierReferral> earlier,
    List<AnswerLine> answers,
    List<AnswerLine> family,
    List<AnswerLine> known) {

  /** An earlier referral that seems to concern the same person or family. */
  public record EarlierReferral(
      String reference, String href, String when, boolean sharesRelative) {}
}
