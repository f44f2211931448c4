package org.candour.application.reviews.publication;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.publication.ReleaseRepository;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReleaseKind;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.access.AccessDecision;
import org.candour.engine.access.CaseVisibilityFilter;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.contacts.SignificantDate;
import org.candour.engine.learning.LearningJournal;
import org.candour.engine.publication.PublicationChecklist;
import org.candour.engine.publication.ReleasableFiles;
import org.candour.engine.publication.ReleaseDraft;
import org.candour.engine.publication.ReleaseStatus;
import org.candour.engine.validation.Authority;

/** Builds a {@link PublicationView}, except for the search, which runs outside the transaction. */
final class PublicationViewBuilder {
  private static final int DAYS_AHEAD = 60;

  private final RequestContext request;
  private final RequestContext.OpenedCase opened;
  private final CaseView view;
  private final Authority authority;
  private final Map<Long, FileView> files;

  PublicationViewBuilder(RequestContext request, RequestContext.OpenedCase opened) {
    this.request = request;
    this.opened = opened;
    this.view = CaseService.currentView(request, opened);
    this.authority = request.authority();
    this.files =
        FileView.attachedBy(request, opened.row().id(), view.history()).stream()
            .flatMap(file -> Stream.concat(Stream.of(file), file.earlier().stream()))
            .collect(Collectors.toMap(FileView::sequence, file -> file, (first, second) -> first));
  }

  /** Empty if the caller has nothing to see. */
  Optional<PublicationView> build() {
    List<ReleaseView> releases = new ArrayList<>();
    for (ReviewStatus review : view.assessment().reviews()) {
      PublicationView.steps(view, review).forEach(step -> releases.add(release(review, step)));
    }
    releases.sort(Comparator.comparing(release -> release.rules().toEveryAgency()));
    if (releases.isEmpty()) {
      return Optional.empty();
    }
    LocalDate today = authority.day();
    return Optional.of(
        new PublicationView(
            view,
            today,
            PublicPageService.isOn(request.partnership(), request.tx()),
            SignificantDate.between(
                today.minusDays(SignificantDate.NEAR_DAYS),
                today.plusDays(DAYS_AHEAD),
                view.family(),
                view.assessment().facts(),
                view.history()),
            releases));
  }

  private ReleaseView release(ReviewStatus review, StepStatus step) {
    // After a move to a policy in which the step no longer publishes, it can still be withdrawn.
    PublicationRules rules =
        PublicationRules.of(step.step())
            .orElse(
                new PublicationRules(
                    ReleaseKind.REVIEW,
                    false,
                    Optional.empty(),
                    List.of(),
                    false,
                    Optional.empty(),
                    step.step().rule()));
    List<JournalEntry> journal =
        AccessEngine.visibility(opened.caseFile(), opened.assessment(), request.person())
            .withoutRestricted();
    ReleaseStatus status = ReleaseStatus.of(review.review(), step.step().id(), view.history());
    ReleasableFiles releasable = ReleasableFiles.of(review, step.step().id(), rules, journal);
    List<ReleaseView.OfferedFile> offered = offered((Step.Obligation) step.step(), releasable);
    List<ReleaseView.OfferedFile> draftFiles =
        status
            .draft()
            .map(draft -> draftFiles(draft.event(), offered, releasable))
            .orElse(List.of());
    boolean owns = holds(step.step().owner(), review, request.person());
    boolean manages = owns || request.caller().inBusinessUnit();
    return new ReleaseView(
        review,
        step,
        rules,
        status,
        status
            .id()
            .flatMap(
                id ->
                    request
                        .repository(ReleaseRepository.class)
                        .find(request.partnership(), id)
                        .or(
                            () ->
                                new LearningJournal(journal)
                                    .bulletin(id)
                                    .map(
                                        bulletin ->
                                            BulletinContent.of(
                                                request, opened.row().id(), journal, bulletin)))),
        new PublicationChecklist(review, step, authority.day())
            .items(
                opened.caseFile(),
                opened.assessment(),
                releasable,
                status.draft().flatMap(draft -> draft.event().answer())),
        offered,
        draftFiles,
        status
            .draft()
            .flatMap(draft -> releasable.original(draft.event().answer()))
            .map(version -> files.get(version.sequence())),
        status.draft().map(draft -> problems(draft, releasable, draftFiles)).orElse(List.of()),
        manages && status.stage() == ReleaseStatus.Stage.CONFIRMED
            ? holds(review, step, status)
            : List.of(),
        Optional.empty(),
        status
            .draft()
            .filter(draft -> manages)
            .map(draft -> checkers(review, step, draft))
            .orElse(List.of()),
        ReleaseStatus.earliestRemoval(
            rules, status.firstPublished().orElse(authority.day()), request.data().calendar()),
        manages,
        owns);
  }

  private List<String> holds(ReviewStatus review, StepStatus step, ReleaseStatus status) {
    PublicationChecklist checklist = new PublicationChecklist(review, step, authority.day());
    List<Reason> family =
        status.editions().isEmpty() ? checklist.familyUnprepared(opened.caseFile()) : List.of();
    return Stream.concat(
            checklist.holds(opened.caseFile(), opened.assessment().facts()).stream()
                .map(hold -> hold.detail() + " " + hold.name() + "."),
            family.stream().map(Reason::message))
        .toList();
  }

  private List<ReleaseView.OfferedFile> offered(Step.Obligation duty, ReleasableFiles releasable) {
    return Stream.concat(
            Stream.of(Optional.<String>empty()),
            duty.answers().stream().map(answer -> Optional.of(answer.id())))
        .flatMap(answer -> releasable.all(answer).stream())
        .distinct()
        .flatMap(
            found ->
                Stream.ofNullable(files.get(found.sequence()))
                    .map(file -> new ReleaseView.OfferedFile(file, found.label(), found.version())))
        .toList();
  }

  private static List<ReleaseView.OfferedFile> draftFiles(
      PublicationEvent.ReleasePrepared draft,
      List<ReleaseView.OfferedFile> offered,
      ReleasableFiles releasable) {
    return draft.files().stream()
        .flatMap(sequence -> offered.stream().filter(file -> file.file().sequence() == sequence))
        .map(
            file ->
                file.isAttachedToStep()
                    ? new ReleaseView.OfferedFile(
                        file.file(),
                        releasable.label(draft, file.file().sequence()),
                        file.version())
                    : file)
        .toList();
  }

  private static List<Reason> problems(
      ReleaseDraft draft, ReleasableFiles releasable, List<ReleaseView.OfferedFile> visible) {
    List<Reason> problems = new ArrayList<>(releasable.problemsWith(draft.event()));
    if (problems.isEmpty() && visible.size() < draft.event().files().size()) {
      problems.add(Reason.input("files", "You cannot open every file in this publication."));
    }
    visible.forEach(file -> unopenable(file.file()).ifPresent(problems::add));
    return problems;
  }

  static Optional<Reason> unopenable(FileView file) {
    return switch (file.state()) {
      case OPENS -> Optional.empty();
      case BEING_CHECKED ->
          Optional.of(
              Reason.input("files", "A file is still awaiting its virus scan.")
                  .withRemedy("Try again in a few minutes."));
      case HARMFUL, ERASED ->
          Optional.of(
              Reason.input("files", "A file has failed its virus scan or been erased.")
                  .withRemedy("Attach it again."));
    };
  }

  /**
   * The business unit, the step's owner, those who decided in the review and those who may open
   * such a matter, if they can read it.
   */
  private List<PersonId> checkers(ReviewStatus review, StepStatus step, ReleaseDraft draft) {
    Set<Owner> owners =
        review.steps().stream()
            .filter(
                other ->
                    other.equals(step)
                        || (other.met().isPresent() && !(other.step() instanceof Step.Obligation)))
            .map(other -> other.step().owner())
            .collect(Collectors.toCollection(HashSet::new));
    if (review.type().isMatter()) {
      owners.addAll(review.type().referral().by());
    }
    Function<PersonId, AccessDecision> access =
        AccessEngine.accessChecker(opened.caseFile(), opened.assessment());
    return authority
        .people()
        .filter(person -> !person.equals(request.person()) && !person.equals(draft.author()))
        .filter(person -> !authority.isScrutineer(person))
        .filter(
            person ->
                authority.isBusinessUnit(person)
                    || owners.stream().anyMatch(owner -> holds(owner, review, person)))
        .filter(person -> access.apply(person).open() && canRead(person, review, draft))
        .toList();
  }

  private boolean holds(Owner owner, ReviewStatus review, PersonId person) {
    Framework framework =
        request.data().history().version(review.version()).orElse(view.framework());
    return owner.isHeldBy(
        person, authority.day(), authority.seats(framework, opened.assessment().facts()));
  }

  /** An outstanding declaration does not count against a person, who is asked for it first. */
  private boolean canRead(PersonId person, ReviewStatus review, ReleaseDraft draft) {
    CaseVisibilityFilter filter =
        AccessEngine.visibility(opened.caseFile(), opened.assessment(), person);
    if (!filter.reads(review.review())) {
      return false;
    }
    VisibleCase visible = filter.of(opened.assessment());
    return !visible.toDeclare().isEmpty()
        || visible.journal().stream()
            .map(JournalEntry::sequence)
            .filter(sequence -> !visible.redactedSequences().contains(sequence))
            .toList()
            .containsAll(draft.event().files());
  }
}
