package org.candour.application.reviews.publication;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.command.PublicationCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.store.Ids;
import org.candour.domain.body.Agency;
import org.candour.domain.body.Organisation;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.TextInput;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.PublishedFileKind;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.publication.ReleasableFiles;

/**
 * Maps a command to events, and refuses what only the search or the stored files can show.
 *
 * @param release the release before the command, with its search if the command needs one
 */
record ReleaseEventMapper(PublicationView view, ReleaseView release, CommandContext context) {

  List<JournalEvent> eventsFor(PublicationCommand command) {
    String review = command.review();
    String step = command.step();
    if (command instanceof PublicationCommand.PrepareRelease prepare) {
      return List.of(prepare(prepare));
    }
    if (command instanceof PublicationCommand.SubmitRelease submit) {
      return List.of(submit(submit));
    }
    if (command instanceof PublicationCommand.ConfirmRelease confirm) {
      requireSearched();
      return List.of(new PublicationEvent.ReleaseConfirmed(review, step, confirm.draft()));
    }
    if (command instanceof PublicationCommand.ReturnRelease changes) {
      return List.of(
          new PublicationEvent.ReleaseReturned(
              review,
              step,
              changes.draft(),
              texts(Map.of(PublicationEvent.REASON, changes.reason()))));
    }
    if (command instanceof PublicationCommand.PublishRelease publish) {
      return publish(publish);
    }
    return List.of(
        command instanceof PublicationCommand.WithdrawRelease withdraw
            ? new PublicationEvent.ReleaseWithdrawn(
                review,
                step,
                withdraw.urgent(),
                texts(Map.of(PublicationEvent.REASON, withdraw.reason())))
            : new PublicationEvent.ReleaseKept(review, step));
  }

  private JournalEvent prepare(PublicationCommand.PrepareRelease command) {
    RollbackException.refuseIfAny(
        release.offered().stream()
            .map(ReleaseView.OfferedFile::file)
            .filter(file -> command.files().contains(file.sequence()))
            .flatMap(file -> PublicationViewBuilder.unopenable(file).stream())
            .distinct()
            .toList());
    Map<String, Value> answers =
        texts(
            Map.of(
                PublicationEvent.TITLE,
                TextInput.singleLine(command.title()),
                PublicationEvent.SUMMARY,
                command.summary(),
                PublicationEvent.OTHER_NAMES,
                command.otherNames(),
                PublicationEvent.REVIEWER,
                TextInput.singleLine(command.reviewer()),
                PublicationEvent.EDITION_NOTE,
                release.status().editions().isEmpty()
                    ? ""
                    : TextInput.singleLine(command.editionNote())));
    answers.putAll(declarations(command));
    return new PublicationEvent.ReleasePrepared(
        command.review(),
        command.step(),
        command.answer(),
        command.files(),
        command.themes(),
        answers);
  }

  /** A copy is declared with the version that it copies, so that a later sign-off rules it out. */
  private Map<String, Value> declarations(PublicationCommand.PrepareRelease command) {
    Map<String, Value> answers = new HashMap<>();
    for (long file : command.files()) {
      PublishedFileKind kind = command.kinds().getOrDefault(file, PublishedFileKind.OTHER);
      if (kind != PublishedFileKind.OTHER) {
        answers.put(kind.keyFor(file), new Value.YesNo(true));
      }
      if (kind == PublishedFileKind.COPY) {
        ReleasableFiles.of(
                release.review(), command.step(), release.rules(), view.caseView().history())
            .original(command.answer())
            .ifPresent(
                version ->
                    answers.put(
                        PublicationEvent.COPIED_VERSION,
                        new Value.Text(Integer.toString(version.number()))));
      }
    }
    return answers;
  }

  private JournalEvent submit(PublicationCommand.SubmitRelease command) {
    ReleaseSearch search = search();
    List<Reason> reasons = new ArrayList<>();
    if (command.checker().filter(release.checkers()::contains).isEmpty()) {
      reasons.add(Reason.input("checker", "Select a second person to confirm the publication."));
    }
    search.unlessLookedAt(command.lookedAtUnchecked()).ifPresent(reasons::add);
    RollbackException.refuseIfAny(reasons);
    return new PublicationEvent.ReleaseSubmitted(
        command.review(),
        command.step(),
        command.draft(),
        command.checker().orElseThrow(),
        search.matches(),
        search.unchecked(),
        texts(Map.of(PublicationEvent.MATCH_REASON, command.reason())));
  }

  private List<JournalEvent> publish(PublicationCommand.PublishRelease command) {
    requireSearched();
    if (command.hosted() && !view.publicPage() && !release.rules().toEveryAgency()) {
      throw RollbackException.refused(
          Reason.input("hosted", "Your partnership’s public page is turned off.")
              .withRemedy(
                  "Ask the business unit to turn it on, or publish on another website and enter the address."));
    }
    Map<String, Value> recorded = texts(Map.of(PublicationEvent.ADDRESS, command.address()));
    search()
        .copy()
        .filter(check -> !check.matches())
        .map(
            check ->
                check.total() > 0
                    ? PublicationEvent.COPY_DIFFERS
                    : PublicationEvent.COPY_NOT_COMPARED)
        .ifPresent(key -> recorded.put(key, new Value.YesNo(true)));
    JournalEvent published =
        new PublicationEvent.ReleasePublished(
            command.review(),
            command.step(),
            command.draft(),
            release.status().id().orElseGet(() -> Ids.next(context.now())),
            command.hosted(),
            recorded);
    List<JournalEvent> events = new ArrayList<>(List.of(published));
    if (release.rules().toEveryAgency()) {
      events.add(new LearningEvent.BulletinSent(command.review(), command.step(), everyAgency()));
    }
    if (release.step().state() == StepStatus.State.MET) {
      return events;
    }
    Map<String, Value> answers = new HashMap<>(command.answers());
    answers.putAll(release.recordedAnswers(view.caseView().assessment().facts()));
    events.add(
        new ProgressEvent.StepDone(
            command.review(),
            command.step(),
            Optional.empty(),
            release.status().draft().flatMap(draft -> draft.event().answer()),
            answers));
    return events;
  }

  private List<String> everyAgency() {
    Framework framework = context.caller().framework();
    return Stream.concat(
            framework.localAgencies().stream().map(Agency::id),
            context.data().directory().all().stream()
                .filter(organisation -> !organisation.archived())
                .filter(
                    organisation ->
                        !framework.register().isOutsidePartnership(organisation.agency()))
                .map(Organisation::id))
        .toList();
  }

  private ReleaseSearch search() {
    if (release.status().draft().isEmpty()) {
      throw RollbackException.refused(
          Reason.integrity("draft", "No publication is being prepared."));
    }
    RollbackException.refuseIfAny(release.problems());
    ReleaseSearch search =
        release
            .search()
            .orElseThrow(
                RollbackException.refusal(
                    Reason.authority(
                        "Only those who prepare or confirm this publication can do this.")));
    search.requireNothingHidden();
    return search;
  }

  private void requireSearched() {
    search();
    if (release.hasNewMatches()) {
      throw RollbackException.refused(
          Reason.integrity(
                  "draft", "The search now finds more details than it did when this was sent.")
              .withRemedy("The publication must be checked and sent for confirmation again."));
    }
  }

  private static Map<String, Value> texts(Map<String, String> typed) {
    Map<String, Value> answers = new HashMap<>();
    typed.forEach(
        (key, text) -> {
          if (!text.isBlank()) {
            answers.put(key, new Value.Text(TextInput.multiline(text).strip()));
          }
        });
    return answers;
  }
}
