package org.candour.web.policy.drafts;

import java.time.LocalDate;
import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.policy.ChangedSentence;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.PolicyApprovers;
import org.candour.application.policy.RevertingVersion;
import org.candour.config.published.DraftPolicies;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.web.policy.DraftRevisionToken;
import org.candour.web.policy.parts.DraftReviewForm;

/**
 * View model of the form that sends a draft for approval.
 *
 * @param withdrawn its base version, if that was withdrawn and its changes are still in the draft;
 *     otherwise 0
 * @param earliest the earliest effective date
 * @param approvers who will be asked to approve
 * @param noApproverMessage what to do if no eligible approver remains; otherwise empty
 * @param people the URL for making appointments
 * @param unchanged whether it says the same as its base version
 * @param undoing the scheduled versions that lack the draft's changes
 */
public record SubmitDraftPage(
    String action,
    String back,
    String revision,
    String earliest,
    String suggestedSummary,
    String approvers,
    String noApproverMessage,
    String people,
    boolean unchanged,
    int withdrawn,
    List<RevertingVersionView> undoing,
    DraftReviewForm.View review) {
  /** The id of the link to the draft's checks page. */
  static final String CHECKS = "checks";

  static SubmitDraftPage of(
      Caller caller,
      DraftView draft,
      List<String> eligible,
      boolean unchanged,
      List<ChangedSentence> changes,
      List<RevertingVersion> undoing,
      DraftReviewForm.View review,
      LocalDate earliest) {
    return new SubmitDraftPage(
        PolicyUrls.draft(caller) + "/proposal",
        PolicyUrls.draft(caller),
        DraftRevisionToken.of(draft.draft(), draft.draft().revision()),
        LondonTime.format(earliest),
        review.changes().lines().isEmpty()
            ? DraftPolicies.summary(changes)
            : review.changes().suggestion(),
        approvers(caller, eligible),
        eligible.isEmpty() ? PolicyApprovers.noApproverMessage(caller.framework()) : "",
        PolicyUrls.people(caller),
        unchanged,
        draft.keepsWithdrawn() ? draft.draft().basedOn() : 0,
        RevertingVersionView.all(undoing),
        review);
  }

  private static String approvers(Caller caller, List<String> eligible) {
    List<String> posts =
        caller.framework().approvingPosts().stream()
            .map(caller.framework().register()::postName)
            .toList();
    return posts.isEmpty()
        ? "Another member of the business unit must approve it" + named(eligible)
        : "The " + Sentence.or(posts) + " must approve it" + named(eligible);
  }

  private static String named(List<String> eligible) {
    return (eligible.isEmpty() ? "" : ": " + Sentence.or(eligible))
        + ". Authors cannot approve their own changes.";
  }
}
