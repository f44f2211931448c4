package org.candour.web.policy.drafts;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.candour.casework.policy.Approvers;
import org.candour.casework.policy.Kept;
import org.candour.casework.policy.Undoing;
import org.candour.casework.policy.VersionView;
import org.candour.casework.request.Caller;
import org.candour.casework.store.policy.ChangedSentence;
import org.candour.config.FrameworkReader;
import org.candour.config.Posted;
import org.candour.config.ReadFramework;
import org.candour.engine.people.ProposedVersion;
import org.candour.framework.Framework;
import org.candour.journal.Entry;
import org.candour.rule.Sentence;
import org.candour.time.Civil;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Submitted;
import org.candour.web.policy.Answered;
import org.candour.web.policy.PolicyPage;

/**
 * View model of a version sent for approval.
 *
 * @param text the SHA-256 of the text shown, which is what gets approved
 * @param answers whether the user may approve it
 * @param returns whether the user may return it
 * @param tries whether the user may see its dry run against open cases
 * @param nobody what to do if no eligible approver remains; otherwise empty
 * @param people the URL for making appointments
 * @param warnings the checker's non-blocking warnings
 * @param kept the changes that it retains from its base version, if that was withdrawn
 * @param undoing the scheduled versions that would revert its changes
 * @param examples the examples that have changed
 * @param noted anything noteworthy about its actual or prospective approver
 * @param became who responded, when and why, including to earlier texts with the same number
 */
public record ProposalPage(
    int version,
    String stands,
    String from,
    String sentBy,
    String writers,
    String summary,
    List<String> noted,
    List<String> became,
    String action,
    String whole,
    String versions,
    String text,
    String key,
    boolean answers,
    boolean returns,
    boolean tries,
    String nobody,
    String people,
    String answer,
    String reason,
    String reasonError,
    List<String> warnings,
    List<KeptView> kept,
    List<UndoingView> undoing,
    List<ChangeView> changes,
    List<String> examples,
    ErrorSummary wrong) {

  /**
   * A version's effect on the policy.
   *
   * @param changes its differences from the version in force until its start date
   * @param examples the differences in the examples
   * @param kept the changes that it retains from its base version, if that was withdrawn
   * @param undoing the scheduled versions that would revert its changes
   */
  record Told(
      List<ChangedSentence> changes,
      List<String> examples,
      Optional<Kept> kept,
      List<Undoing> undoing) {}

  static ProposalPage of(
      Caller caller,
      VersionView view,
      boolean stuck,
      Told told,
      Submitted said,
      List<FieldError> wrong) {
    ProposedVersion proposed = view.proposed().orElseThrow();
    Entry sent = proposed.entry();
    Optional<ReadFramework> read =
        view.policy()
            .map(
                its ->
                    new FrameworkReader()
                        .read(
                            its.text().getBytes(StandardCharsets.UTF_8),
                            Posted.to(caller.who().partnership(), view.from())));
    boolean waits = proposed.waits();
    return new ProposalPage(
        view.version(),
        view.stands().words(),
        Civil.words(view.from()),
        view.name(sent.stamp().by().person()) + ", " + Civil.words(sent.stamp().recorded()),
        Sentence.and(proposed.sent().writers().stream().map(view::name).sorted().toList()),
        read.flatMap(ReadFramework::framework).map(Framework::changes).orElse(""),
        view.noted(),
        Answered.all(view.answers(), view.names()),
        PolicyAddress.proposal(caller, view.version()),
        PolicyAddress.version(caller, view.version()),
        PolicyAddress.versions(caller),
        view.sha256(),
        UUID.randomUUID().toString(),
        view.approves(),
        waits && (caller.runs() || view.approves()),
        waits && (caller.seesReadings() || view.approves()),
        waits && stuck ? Approvers.nobody(caller.framework()) : "",
        PolicyAddress.people(caller),
        said.text("answer"),
        said.text("reason"),
        FieldError.with("reason", wrong),
        view.policy().map(its -> warnings(its.text(), read)).orElse(List.of()),
        KeptView.all(told.kept().stream().toList()),
        UndoingView.all(told.undoing()),
        ChangeView.all(told.changes()),
        told.examples(),
        ErrorSummary.of(wrong));
  }

  private static List<String> warnings(String text, Optional<ReadFramework> read) {
    return read.stream()
        .flatMap(its -> PolicyPage.WarningView.all(text, its.warnings()).stream())
        .map(
            one ->
                (one.where().isEmpty() ? "" : one.where() + ": ") + one.says() + " " + one.mend())
        .toList();
  }
}
