package org.candour.web.policy.drafts;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.policy.ChangedSentence;
import org.candour.application.policy.InheritedChanges;
import org.candour.application.policy.PolicyApprovers;
import org.candour.application.policy.RevertingVersion;
import org.candour.application.policy.VersionView;
import org.candour.config.FrameworkReadResult;
import org.candour.config.FrameworkReader;
import org.candour.config.UploadContext;
import org.candour.config.repair.ExampleChanges;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.ProposedVersion;
import org.candour.web.policy.ApprovalResponseFormatter;
import org.candour.web.policy.ChangeSummary;
import org.candour.web.policy.PolicyPage;

/**
 * View model of a version sent for approval.
 *
 * @param checksum the SHA-256 of the text shown, which is what gets approved
 * @param noApproverMessage what to do if no eligible approver remains; otherwise empty
 * @param warnings the checker's non-blocking warnings
 * @param noted anything noteworthy about its actual or prospective approver
 * @param responses who responded, when and why, including to earlier texts with the same number
 */
public record ProposalPage(
    int version,
    String status,
    String from,
    Submission submission,
    List<String> noted,
    List<String> responses,
    Links links,
    String checksum,
    Permissions permissions,
    String noApproverMessage,
    List<String> warnings,
    Impact impact) {

  public record Submission(String sentBy, String writers, String summary) {}

  public record Links(
      String action, String policy, String comparison, String versions, String people) {}

  public record Permissions(
      boolean canApprove, boolean canReturn, boolean canSeeDryRun, boolean startPassed) {}

  /** Returns whether the author's summary says anything other than the list of changes. */
  public boolean hasOwnSummary() {
    return !submission
        .summary()
        .replaceAll("\\s", "")
        .equals(impact.overview().suggestion().replaceAll("\\s", ""));
  }

  /**
   * A version's effect on the policy.
   *
   * @param changes the sentences that differ, if there is no overview of its changes
   * @param examples the differences in the examples
   * @param kept the changes that it retains from its base version, if that was withdrawn
   * @param undoing the scheduled versions that would revert its changes
   */
  public record Impact(
      List<SentenceChangeView> changes,
      ExampleChanges examples,
      List<RetainedChangesView> kept,
      List<RevertingVersionView> undoing,
      ChangeSummary overview) {
    static Impact of(
        List<ChangedSentence> changes,
        ExampleChanges examples,
        Optional<InheritedChanges> kept,
        List<RevertingVersion> undoing,
        ChangeSummary overview) {
      return new Impact(
          SentenceChangeView.all(changes),
          examples,
          RetainedChangesView.all(kept.stream().toList()),
          RevertingVersionView.all(undoing),
          overview);
    }
  }

  static ProposalPage of(Caller caller, VersionView view, boolean noApprover, Impact impact) {
    ProposedVersion proposed = view.proposed().orElseThrow();
    JournalEntry sent = proposed.entry();
    Optional<FrameworkReadResult> read =
        view.policy()
            .map(
                policyText ->
                    new FrameworkReader()
                        .read(
                            policyText.text(),
                            UploadContext.to(caller.user().partnership(), view.from())));

    return new ProposalPage(
        view.version(),
        view.status().label(),
        LondonTime.format(view.from()),
        new Submission(
            view.name(sent.metadata().by().person())
                + ", "
                + LondonTime.format(sent.metadata().recorded()),
            Sentence.and(proposed.sent().writers().stream().map(view::name).sorted().toList()),
            read.flatMap(FrameworkReadResult::framework).map(Framework::changes).orElse("")),
        view.noted(),
        ApprovalResponseFormatter.all(view.answers(), view.names()),
        new Links(
            PolicyUrls.proposal(caller, view.version()),
            PolicyUrls.version(caller, view.version()),
            PolicyUrls.compare(caller, view.basedOn(), Integer.toString(view.version())),
            PolicyUrls.versions(caller),
            PolicyUrls.people(caller)),
        view.sha256(),
        new Permissions(
            view.approves() && !view.startPassed(),
            view.canReturn(caller),
            view.isPending() && view.canSeeDryRun(caller),
            view.startPassed()),
        view.isPending() && noApprover ? PolicyApprovers.noApproverMessage(caller.framework()) : "",
        view.policy().map(policyText -> warnings(policyText.text(), read)).orElse(List.of()),
        impact);
  }

  private static List<String> warnings(String text, Optional<FrameworkReadResult> read) {
    return read.stream()
        .flatMap(result -> PolicyPage.WarningView.all(text, result.warnings()).stream())
        .map(
            warningView ->
                (warningView.where().isEmpty() ? "" : warningView.where() + ": ")
                    + warningView.message()
                    + " "
                    + warningView.fix())
        .toList();
  }
}
