package org.candour.web.policy.drafts;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.policy.ChangedSentence;
import org.candour.application.policy.InheritedChanges;
import org.candour.application.policy.PolicyApprovers;
import org.candour.application.policy.RevertingVersion;
import org.candour.application.policy.VersionView;
import org.candour.config.FrameworkReadResult;
import org.candour.config.FrameworkReader;
import org.candour.config.UploadContext;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.ProposedVersion;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.policy.ApprovalResponseFormatter;
import org.candour.web.policy.ChangeSummary;
import org.candour.web.policy.PolicyPage;

/**
 * View model of a version sent for approval.
 *
 * @param text the SHA-256 of the text shown, which is what gets approved
 * @param answers whether the user may approve it
 * @param returns whether the user may return it
 * @param canDryRun whether the user may see its dry run against open cases
 * @param noApproverMessage what to do if no eligible approver remains; otherwise empty
 * @param people the URL for making appointments
 * @param warnings the checker's non-blocking warnings
 * @param kept the changes that it retains from its base version, if that was withdrawn
 * @param undoing the scheduled versions that would revert its changes
 * @param examples the examples that have changed
 * @param noted anything noteworthy about its actual or prospective approver
 * @param responses who responded, when and why, including to earlier texts with the same number
 */
public record ProposalPage(
    int version,
    String status,
    String from,
    String sentBy,
    String writers,
    String summary,
    List<String> noted,
    List<String> responses,
    String action,
    String whole,
    String versions,
    String text,
    String key,
    boolean answers,
    boolean returns,
    boolean canDryRun,
    String noApproverMessage,
    String people,
    String answer,
    String reason,
    String reasonError,
    List<String> warnings,
    List<RetainedChangesView> kept,
    List<RevertingVersionView> undoing,
    List<SentenceChangeView> changes,
    List<String> examples,
    ChangeSummary overview,
    ErrorSummary errors) {

  /** Returns whether the author's summary says anything other than the list of changes. */
  public boolean hasOwnSummary() {
    return !summary.replaceAll("\\s", "").equals(overview.suggestion().replaceAll("\\s", ""));
  }

  /**
   * A version's effect on the policy.
   *
   * @param changes its differences from the version in force until its start date
   * @param examples the differences in the examples
   * @param kept the changes that it retains from its base version, if that was withdrawn
   * @param undoing the scheduled versions that would revert its changes
   */
  record Impact(
      List<ChangedSentence> changes,
      List<String> examples,
      Optional<InheritedChanges> kept,
      List<RevertingVersion> undoing,
      ChangeSummary overview) {}

  static ProposalPage of(
      Caller caller,
      VersionView view,
      boolean stuck,
      Impact told,
      FormData formData,
      List<FieldError> errors) {
    ProposedVersion proposed = view.proposed().orElseThrow();
    JournalEntry sent = proposed.entry();
    Optional<FrameworkReadResult> read =
        view.policy()
            .map(
                policyText ->
                    new FrameworkReader()
                        .read(
                            policyText.text().getBytes(StandardCharsets.UTF_8),
                            UploadContext.to(caller.user().partnership(), view.from())));
    boolean waits = proposed.isPending();
    return new ProposalPage(
        view.version(),
        view.status().label(),
        LondonTime.format(view.from()),
        view.name(sent.metadata().by().person())
            + ", "
            + LondonTime.format(sent.metadata().recorded()),
        Sentence.and(proposed.sent().writers().stream().map(view::name).sorted().toList()),
        read.flatMap(FrameworkReadResult::framework).map(Framework::changes).orElse(""),
        view.noted(),
        ApprovalResponseFormatter.all(view.answers(), view.names()),
        PolicyUrls.proposal(caller, view.version()),
        PolicyUrls.version(caller, view.version()),
        PolicyUrls.versions(caller),
        view.sha256(),
        UUID.randomUUID().toString(),
        view.approves(),
        waits && (caller.inBusinessUnit() || view.approves()),
        waits && (caller.maySeeAccessLog() || view.approves()),
        waits && stuck ? PolicyApprovers.noApproverMessage(caller.framework()) : "",
        PolicyUrls.people(caller),
        formData.text("answer"),
        formData.text("reason"),
        FieldError.messageFor("reason", errors),
        view.policy().map(policyText -> warnings(policyText.text(), read)).orElse(List.of()),
        RetainedChangesView.all(told.kept().stream().toList()),
        RevertingVersionView.all(told.undoing()),
        SentenceChangeView.all(told.changes()),
        told.examples(),
        told.overview(),
        ErrorSummary.of(errors));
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
