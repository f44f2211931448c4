package org.candour.deploy.simulation;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.PublicationCommand;
import org.candour.application.reviews.publication.PublicationView;
import org.candour.application.reviews.publication.ReleaseView;
import org.candour.domain.form.Option;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.publication.ReleasableFiles;
import org.candour.engine.publication.ReleaseDraft;
import org.candour.engine.tasks.Task;

/** Takes a publication to its next stage: prepared, confirmed by a second person, released. */
record PublicationWork(Visit visit) {

  String advance() {
    PublicationRules.of(visit.step())
        .flatMap(PublicationRules::document)
        .ifPresent(new DocumentWork(visit)::attachEarlier);
    ReleaseView release = view();
    String review = visit.task().review();
    String step = visit.task().step();
    long draft = release.status().draft().map(ReleaseDraft::number).orElse(0L);
    if (!release.problems().isEmpty()) {
      return prepare(release);
    }
    return switch (release.status().stage()) {
      case NO_DRAFT, PREPARED, CHANGES_REQUESTED -> prepare(release);
      case AWAITING_CONFIRMATION -> {
        if (visit.task().kind() != Task.Kind.RELEASE) {
          yield prepare(release);
        }
        boolean back = visit.plot().setback() || needsNewCheck(release);
        execute(
            EntryBasis.ACT,
            back
                ? new PublicationCommand.ReturnRelease(review, step, draft, Answers.TEXT)
                : new PublicationCommand.ConfirmRelease(review, step, draft));
        yield back ? "sent back" : "confirmed";
      }
      case CONFIRMED -> {
        if (needsNewCheck(release)) {
          yield prepare(release);
        }
        String option =
            release.status().draft().flatMap(found -> found.event().answer()).orElse("");
        String address = release.rules().toEveryAgency() ? "" : "https://www.example.org/reviews";
        execute(
            release.canOnlyReport() ? EntryBasis.REPORT : EntryBasis.ACT,
            new PublicationCommand.PublishRelease(
                review,
                step,
                draft,
                false,
                address,
                visit.answers(release.questions(visit.facts()), option)));
        visit
            .world()
            .tally()
            .diary(visit.reference())
            .released(visit.step(), option, visit.today());
        yield "released";
      }
    };
  }

  /**
   * A reason for sharing matches lapses when the person who gave it loses access to their cases.
   */
  private boolean needsNewCheck(ReleaseView release) {
    PersonId sender = release.status().submission().orElseThrow().metadata().by().person();
    return release.hasNewMatches()
        || (release.status().submitted().orElseThrow().matches() > 0
            && !visit.world().cast().everyone().contains(sender));
  }

  private String prepare(ReleaseView release) {
    String review = visit.task().review();
    String step = visit.task().step();
    List<String> options =
        ((Step.Obligation) visit.step()).answers().stream().map(Option::id).toList();
    Optional<String> answer =
        visit.plot().favourite(options).or(() -> options.stream().findFirst());
    ReleasableFiles releasable =
        ReleasableFiles.of(
            visit.review(), step, release.rules(), visit.reloaded().view().history());
    List<Long> files =
        releasable.all(answer).stream().limit(1).map(ReleasableFiles.Releasable::sequence).toList();
    if (files.isEmpty()
        && release.rules().document().isEmpty()
        && !release.rules().toEveryAgency()) {
      files =
          List.of(new DocumentWork(visit).upload(Optional.empty(), Optional.empty()).sequence());
    }
    ReleaseView prepared =
        execute(
                EntryBasis.ACT,
                new PublicationCommand.PrepareRelease(
                    review,
                    step,
                    answer,
                    files,
                    "A simulated review",
                    Answers.TEXT + " " + visit.dice().between(0, 999),
                    release.rules().namesReviewer() ? "An independent reviewer" : "",
                    "",
                    List.of(),
                    "",
                    Map.of()))
            .release(review, step)
            .orElseThrow();
    Optional<PersonId> checker =
        prepared.checkers().stream().min(Comparator.comparing(PersonId::value));
    execute(
        EntryBasis.ACT,
        new PublicationCommand.SubmitRelease(
            review,
            step,
            prepared.status().draft().orElseThrow().number(),
            checker,
            "These words identify nobody.",
            true));
    return "sent to " + checker.map(PersonId::value).orElse("nobody");
  }

  private ReleaseView view() {
    return visit
        .world()
        .services()
        .publications()
        .view(visit.user(), visit.reference())
        .flatMap(view -> view.release(visit.task().review(), visit.task().step()))
        .orElseThrow(() -> new Attempts.Refusal("The publication's page is not found."));
  }

  private PublicationView execute(EntryBasis basis, PublicationCommand command) {
    return visit.submit(basis, visit.world().services().publications()::execute, command);
  }
}
