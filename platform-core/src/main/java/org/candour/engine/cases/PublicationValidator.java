package org.candour.engine.cases;

import java.time.LocalDate;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.form.Prefill;
import org.candour.domain.form.WebAddress;
import org.candour.domain.journal.ErasureEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.documents.Gaps;
import org.candour.engine.publication.PublicationChecklist;
import org.candour.engine.publication.ReleasableFiles;
import org.candour.engine.publication.ReleaseDraft;
import org.candour.engine.publication.ReleaseStatus;
import org.candour.engine.retention.RetentionStatus;
import org.candour.engine.validation.NarrativeCheck;
import org.candour.engine.validation.ValidationResult;

/** Validates preparing, confirming, publishing and withdrawing a release. */
record PublicationValidator(
    CaseContext context, CaseFile caseFile, Readership readership, ValidationResult result) {

  private static final int MAX_FILES = 10;

  /** The step that publishes, with its review, rules and release. */
  private record Target(
      ReviewStatus review, StepStatus step, PublicationRules rules, ReleaseStatus status) {}

  void validate(PublicationEvent event) {
    ReleaseStatus status = ReleaseStatus.of(event.review(), event.step(), caseFile.journal());
    Optional<Target> target = target(event, status);
    boolean elsewhere =
        event instanceof PublicationEvent.ReleasePublished published && !published.hosted();
    if (context.reported() && !elsewhere) {
      result.addViolation(
          Reason.integrity(
              "basis", "Only publishing on another website can be recorded as a past event."));
    }
    // A release can be taken down even if a later version of the policy no longer has its step.
    if (event instanceof PublicationEvent.ReleaseWithdrawn withdrawn) {
      validateWithdrawal(withdrawn, status, target);
    } else if (event instanceof PublicationEvent.ReleaseKept) {
      requireLive(status);
      if (!context.isBusinessUnit()) {
        result.addViolation(Reason.authority("Only the business unit can decide what is kept."));
      }
    } else if (target.isEmpty()) {
      result.addViolation(Reason.integrity("step", "This step does not publish anything."));
    } else if (target.get().step().state() == StepStatus.State.NOT_ASKED) {
      Reason reason = context.notRequiredReason(target.get().step());
      result.addViolation(
          Reason.integrity("step", "This review is not to be published. " + reason.message())
              .withRule(reason.rule().orElse(target.get().step().step().rule())));
    } else {
      validateDraft(event, target.get());
    }
  }

  private Optional<Target> target(PublicationEvent event, ReleaseStatus status) {
    Optional<ReviewStatus> review = context.assessment().review(event.review());
    Optional<StepStatus> step = review.flatMap(found -> found.step(event.step()));
    return step.flatMap(found -> PublicationRules.of(found.step()))
        .map(rules -> new Target(review.orElseThrow(), step.orElseThrow(), rules, status));
  }

  private void validateDraft(PublicationEvent event, Target target) {
    if (event instanceof PublicationEvent.ReleasePrepared prepared) {
      requireManager(Optional.of(target));
      validateContent(prepared, target);
    } else if (event instanceof PublicationEvent.ReleaseSubmitted submitted) {
      requireManager(Optional.of(target));
      current(submitted.draft(), target)
          .ifPresent(draft -> validateSubmission(submitted, draft, target));
    } else if (event instanceof PublicationEvent.ReleaseConfirmed confirmed) {
      current(confirmed.draft(), target).ifPresent(draft -> requireChecker(target.status()));
    } else if (event instanceof PublicationEvent.ReleaseReturned returned) {
      current(returned.draft(), target).ifPresent(draft -> requireChecker(target.status()));
      requireText(returned, PublicationEvent.REASON, "Enter the changes you need.");
    } else if (event instanceof PublicationEvent.ReleasePublished published) {
      requireManager(Optional.of(target));
      current(published.draft(), target)
          .ifPresent(draft -> validatePublishing(published, draft, target));
    }
  }

  private PersonId person() {
    return context.proposal().by().person();
  }

  private void requireManager(Optional<Target> target) {
    Optional<Owner> owner = target.map(found -> found.step().step().owner());
    if (!context.isBusinessUnit() && owner.filter(context::holds).isEmpty()) {
      result.addViolation(
          Reason.authority(
              "Only the business unit"
                  + owner.map(found -> " and " + found.displayText()).orElse("")
                  + " can do this."));
    }
  }

  private Optional<ReleaseDraft> current(long number, Target target) {
    Optional<ReleaseDraft> draft =
        target.status().draft().filter(found -> found.number() == number);
    if (draft.isEmpty()) {
      result.addViolation(
          Reason.integrity("draft", "The publication has changed since you opened it.")
              .withRemedy("Check the latest version."));
    }
    return draft;
  }

  private void validateContent(PublicationEvent.ReleasePrepared draft, Target target) {
    Step.Obligation duty = (Step.Obligation) target.step().step();
    if (!draft
        .answer()
        .map(id -> duty.answers().stream().map(Option::id).anyMatch(id::equals))
        .orElse(duty.answers().isEmpty())) {
      result.addViolation(Reason.input("answer", "Select what is being published."));
    }
    result.addViolation(
        caseFile
            .frameworks()
            .themes(context.authority().day())
            .validate(draft.themes(), target.status().themes()));
    requireLine(draft, PublicationEvent.TITLE, "Public title", true);
    requireText(draft, PublicationEvent.SUMMARY, "Enter a summary.");
    requireLine(draft, PublicationEvent.OTHER_NAMES, "Other names to search for", false);
    requireLine(draft, PublicationEvent.REVIEWER, "Reviewer’s name", false);
    requireLine(
        draft,
        PublicationEvent.EDITION_NOTE,
        "What has changed",
        !target.status().editions().isEmpty());
    if (target.rules().namesReviewer() && draft.textOf(PublicationEvent.REVIEWER).isBlank()) {
      result.addViolation(
          Reason.of(duty.rule(), PublicationEvent.REVIEWER, "Enter the name of the reviewer."));
    }
    if (draft.files().size() > MAX_FILES
        || Set.copyOf(draft.files()).size() < draft.files().size()) {
      result.addViolation(
          Reason.input("files", "Select no more than " + MAX_FILES + " files, each once."));
    }
    result.addViolation(files(target).problemsWith(draft));
  }

  private ReleasableFiles files(Target target) {
    return ReleasableFiles.of(
        target.review(), target.step().step().id(), target.rules(), caseFile.journal());
  }

  private void requireLine(JournalEvent event, String key, String label, boolean required) {
    String text = event.textOf(key);
    if (required && text.isBlank()) {
      result.addViolation(Reason.input(key, "Enter an answer to “" + label + "”."));
    }
    result.addViolation(
        Field.ofPersonal(key, label, FieldKind.TEXT).validate(new Value.Text(text)));
  }

  private void requireText(JournalEvent event, String key, String ifMissing) {
    result.addViolation(NarrativeCheck.required(event.answers(), key, ifMissing));
  }

  /** The sign-off can be withdrawn, and a text erased, after a draft was prepared. */
  private void requireStillValid(ReleaseDraft draft, Target target) {
    result.addViolation(files(target).problemsWith(draft.event()));
    if (draft.event().answers().values().stream()
        .anyMatch(value -> value.open() instanceof Value.Erased)) {
      result.addViolation(
          Reason.integrity("draft", "Part of this publication has been erased.")
              .withRemedy("Prepare it again."));
    }
  }

  private void validateSubmission(
      PublicationEvent.ReleaseSubmitted event, ReleaseDraft draft, Target target) {
    requireStillValid(draft, target);
    PersonId checker = event.checker();
    if (checker.equals(person()) || checker.equals(draft.author())) {
      result.addViolation(
          Reason.input("checker", "Select a person who did not prepare this publication."));
    } else if (context.authority().isScrutineer(checker)
        || !readership.readsCase(caseFile, context.assessment(), checker)) {
      result.addViolation(
          Reason.input("checker", "Select a person who can confirm this publication."));
    }
    if (event.matches() > 0) {
      requireText(
          event,
          PublicationEvent.MATCH_REASON,
          "Remove the details that the search found, or enter why they can be published.");
    } else {
      result.addViolation(NarrativeCheck.optional(event.answers(), PublicationEvent.MATCH_REASON));
    }
  }

  private void requireChecker(ReleaseStatus status) {
    if (status.stage() != ReleaseStatus.Stage.AWAITING_CONFIRMATION) {
      result.addViolation(
          Reason.integrity("draft", "This publication is not awaiting confirmation."));
    } else if (!status.assignee().equals(Optional.of(person()))) {
      result.addViolation(
          Reason.authority(
              "Only the person it was sent to can confirm this publication or ask for changes."));
    }
  }

  private void validatePublishing(
      PublicationEvent.ReleasePublished event, ReleaseDraft draft, Target target) {
    requireStillValid(draft, target);
    if (target.status().stage() != ReleaseStatus.Stage.CONFIRMED) {
      result.addViolation(
          Reason.integrity("draft", "A second person must confirm this publication first."));
    }
    String address = event.textOf(PublicationEvent.ADDRESS);
    if (target.rules().toEveryAgency()) {
      if (event.hosted() || !address.isEmpty()) {
        result.addViolation(
            Reason.input(
                "hosted", "This goes only to the agencies, so it cannot be put on a website."));
      }
    } else if ((!event.hosted() || !address.isEmpty()) && !WebAddress.isValid(address)) {
      result.addViolation(
          Reason.input(PublicationEvent.ADDRESS, "Enter a web address that starts with https://"));
    }
    var checklist =
        new PublicationChecklist(target.review(), target.step(), context.happened().day());
    if (target.status().editions().isEmpty() && !context.reported()) {
      result.addViolation(checklist.familyUnprepared(caseFile));
    }
    if (event.answers().containsKey(PublicationEvent.COPY_DIFFERS)) {
      validateHold(checklist.copyHold(true));
    } else if (event.answers().containsKey(PublicationEvent.COPY_NOT_COMPARED)) {
      validateHold(checklist.copyHold(false));
    }
    checklist.jointSignOffs(context.assessment()).forEach(this::validateHold);
    checklist.holds(caseFile, context.assessment().facts()).forEach(this::validateHold);
  }

  /** A past event goes ahead with a note. */
  private void validateHold(PublicationChecklist.Item hold) {
    if (!context.reported()) {
      result.addViolation(Reason.of(hold.rule(), hold.detail()).withRemedy(hold.name() + "."));
    } else {
      result.note(Optional.empty(), hold.detail());
    }
  }

  private void requireLive(ReleaseStatus status) {
    if (status.live().isEmpty()) {
      result.addViolation(Reason.integrity("step", "Nothing is published at the moment."));
    }
  }

  private void validateWithdrawal(
      PublicationEvent.ReleaseWithdrawn event, ReleaseStatus status, Optional<Target> target) {
    requireManager(target);
    requireLive(status);
    requireText(event, PublicationEvent.REASON, "Enter why it is being withdrawn.");
    Optional<PublicationRules> rules = target.map(Target::rules);
    Optional<String> early =
        status
            .firstPublished()
            .filter(day -> rules.isPresent())
            .flatMap(day -> ReleaseStatus.earliestRemoval(rules.get(), day, caseFile.calendar()))
            .filter(context.happened().day()::isBefore)
            .map(day -> "It must stay public until " + LondonTime.format(day) + ".");
    if (event.urgent()) {
      result.note(
          rules.filter(found -> early.isPresent()).map(PublicationRules::rule),
          "Withdrawn urgently."
              + early.map(message -> " " + message.replace("must", "was to")).orElse(""));
    } else if (early.isPresent()) {
      result.addViolation(
          Reason.of(rules.orElseThrow().rule(), "urgent", early.get())
              .withRemedy("If it could harm or identify anyone, withdraw it urgently."));
    }
  }

  /** Validates what any other event in the case would do to its releases. */
  void validateEffectOf(JournalEvent event) {
    if (event instanceof ProgressEvent.StepDone done) {
      validateStep(done);
    } else if (event instanceof RetentionEvent.RetentionEnded) {
      validateCaseErasure();
    } else if (event instanceof ErasureEvent.ValuesErased erasure) {
      validateErasure(erasure);
    }
  }

  /** Flags a publishing step that is recorded afterwards, without a release. */
  private void validateStep(ProgressEvent.StepDone done) {
    Optional<Step> step =
        context
            .assessment()
            .stepDefinition(done.review(), done.step())
            .filter(found -> PublicationRules.of(found).isPresent());
    if (step.isEmpty()
        || !ReleaseStatus.of(done.review(), done.step(), caseFile.journal()).editions().isEmpty()) {
      return;
    }
    validateEndDate(done, step.get());
    context.assessment().review(done.review()).stream()
        .flatMap(
            review ->
                review
                    .step(done.step())
                    .map(
                        status ->
                            new PublicationChecklist(review, status, context.happened().day()))
                    .stream())
        .flatMap(checklist -> checklist.jointSignOffs(context.assessment()).stream())
        .forEach(this::validateHold);
    if (context.reported()) {
      result.note(Optional.empty(), Gaps.WITHOUT_RELEASE);
    }
  }

  /** A release sets the date itself. Without one, the date that is given must be late enough. */
  private void validateEndDate(ProgressEvent.StepDone done, Step step) {
    PublicationRules rules = PublicationRules.of(step).orElseThrow();
    Optional<LocalDate> earliest =
        ReleaseStatus.earliestRemoval(rules, context.happened().day(), caseFile.calendar());
    if (earliest.isEmpty()) {
      return;
    }
    String message = "It must stay public until " + LondonTime.format(earliest.get()) + ".";
    step.questions().stream()
        .filter(question -> question.prefill().equals(Optional.of(Prefill.EARLIEST_REMOVAL)))
        .map(question -> question.field().id())
        .filter(
            id ->
                done.answers()
                    .getOrDefault(id, new Value.NotKnown())
                    .knownDay()
                    .filter(until -> until.first().isBefore(earliest.get()))
                    .isPresent())
        .forEach(
            id ->
                result.addViolation(
                    Reason.of(rules.rule(), id, message)
                        .withRemedy("Enter that date or a later one.")));
  }

  /** A case is not erased until the business unit has decided what happens to each release. */
  private void validateCaseErasure() {
    if (ReleaseStatus.all(caseFile.journal()).stream()
        .anyMatch(
            status ->
                status.live().filter(ReleaseStatus.Edition::isPublic).isPresent()
                    && !status.kept())) {
      result.addViolation(
          Reason.integrity("releases", "This case has a publication that is still public.")
              .withRemedy(
                  "On its Reports and files tab, choose whether it stays public or is withdrawn."));
    }
  }

  /** Erasing what a live release repeats would leave the public copy, so it is withdrawn first. */
  private void validateErasure(ErasureEvent.ValuesErased erasure) {
    if (RetentionStatus.ended(caseFile.journal()).isPresent()) {
      return;
    }
    Set<Long> published = new HashSet<>();
    for (ReleaseStatus status : ReleaseStatus.all(caseFile.journal())) {
      status
          .live()
          .ifPresent(
              edition -> {
                published.add(edition.entry().sequence());
                published.add(edition.content().number());
                published.addAll(edition.content().event().files());
              });
    }
    if (erasure.erased().stream().anyMatch(value -> published.contains(value.place()))) {
      result.addViolation(
          Reason.integrity("values", "This is part of a publication that is still public.")
              .withRemedy("Withdraw the publication first, urgently if need be."));
    }
  }
}
