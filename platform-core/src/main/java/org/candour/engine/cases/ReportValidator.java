package org.candour.engine.cases;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.AuditReportTemplate;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.documents.Gaps;
import org.candour.engine.reports.PeriodReportStatus;
import org.candour.engine.reports.ReportBoxIds;
import org.candour.engine.reports.ReportContent;
import org.candour.engine.reports.ReportStatus;
import org.candour.engine.reports.SendingRule;
import org.candour.engine.validation.NarrativeCheck;
import org.candour.engine.validation.ValidationResult;

/** Validates editing a review's report, sending it to the chair and the chair's response. */
record ReportValidator(
    CaseContext context, CaseFile caseFile, Readership readership, ValidationResult result) {

  private static final String SUMMARY =
      ReportEvent.ReportSectionSaved.ANSWER + ReportBoxIds.SUMMARY;

  /** Applies the rules of the kind of report that the event is about. */
  static void validate(
      ReportEvent event,
      CaseContext context,
      CaseFile caseFile,
      Readership readership,
      ValidationResult result) {
    Optional<PeriodReportStatus> period =
        PeriodReportStatus.of(context.assessment(), caseFile.journal());
    Optional<AuditReportTemplate> audit =
        context.assessment().matter().flatMap(matter -> AuditReportTemplate.of(matter.type()));
    if (period.isPresent()) {
      new PeriodReportValidator(period.get(), context, result).validate(event);
    } else if (audit.isPresent()) {
      new AuditReportValidator(audit.get(), context, result).validate(event);
    } else {
      new ReportValidator(context, caseFile, readership, result).validate(event);
    }
  }

  /** Applies the {@link SendingRule} to the completion of a step. */
  static void validateSending(ReviewStepKey key, CaseContext context, ValidationResult result) {
    context
        .assessment()
        .review(key.review())
        .flatMap(review -> SendingRule.refusal(review, key.step(), context.caseFile().journal()))
        .ifPresent(reason -> result.addRequirement(reason, Gaps.WITHOUT_REPORT));
    context
        .assessment()
        .review(key.review())
        .filter(
            review ->
                SendingRule.isBeforeSignOff(
                    review, key.step(), context.happened().day(), context.caseFile().journal()))
        .ifPresent(
            review ->
                result.note(
                    Optional.empty(),
                    "The date on which the report was sent is before its sign-off."));
  }

  private void validate(ReportEvent event) {
    Optional<ReviewStatus> review = context.review(event.review(), result);
    Optional<ReportTemplate> template = review.flatMap(found -> found.type().report());
    if (review.isEmpty() || template.isEmpty()) {
      result.addViolation(Reason.integrity("review", "This review has no report."));
      return;
    }
    if (context.reported()) {
      result.addViolation(
          Reason.integrity("basis", "Work on a report cannot be recorded for an earlier date."));
    }
    List<PersonId> signers =
        readership.reportSigners(caseFile, context.assessment(), review.get(), template.get());
    if (event instanceof ReportEvent.ReportSectionSaved saved) {
      requireEditor(signers);
      validateSection(saved, content(review.get()));
    } else if (event instanceof ReportEvent.ReportTextChecked checked) {
      requireEditor(signers);
      validateCheck(checked, review.get(), template.get());
    } else if (event instanceof ReportEvent.ReportSubmitted submitted) {
      requireEditor(signers);
      requireReady(review.get(), template.get());
      requireCheckedToSubmit(submitted.chair(), review.get(), template.get());
      requireSigner(signers.contains(submitted.chair()));
    } else if (event instanceof ReportEvent.ReportRedirected redirected) {
      requireEditor(signers);
      requireReady(review.get(), template.get());
      requireCheckedToSubmit(redirected.signer(), review.get(), template.get());
      requireSigner(
          signers.contains(redirected.signer())
              || readership
                  .reportStandIns(caseFile, context.assessment(), review.get(), template.get())
                  .contains(redirected.signer()));
      result.addViolation(
          NarrativeCheck.required(
              redirected.answers(),
              ReportEvent.ReportRedirected.REASON,
              "Enter the reason for another signer."));
    } else if (event instanceof ReportEvent.ReportSignedOff signed) {
      requireReady(review.get(), template.get());
      requireAwaited(event, signed.submission());
      requireLatestDecision(review.get());
      requireChecked(review.get(), template.get());
    } else if (event instanceof ReportEvent.ReportReturned returned) {
      requireAwaited(event, returned.submission());
      NarrativeCheck.required(
              returned.answers(), ReportEvent.ReportReturned.REASON, "Enter the changes you need.")
          .ifPresent(result::addViolation);
    }
  }

  private PersonId person() {
    return context.proposal().by().person();
  }

  private void requireEditor(List<PersonId> signers) {
    if (!context.isBusinessUnit() && !signers.contains(person())) {
      result.addViolation(
          Reason.authority("Only the business unit and the chair can change this report.")
              .withRemedy("Send your comments to the business unit."));
    }
  }

  private ReportContent content(ReviewStatus review) {
    return ReportContent.of(context.framework(), context.assessment(), review, caseFile);
  }

  private void validateSection(ReportEvent.ReportSectionSaved saved, ReportContent content) {
    Optional<ReportTemplate.Section> section = content.template().section(saved.section());
    if (section.isEmpty()) {
      result.addViolation(Reason.input("section", "This report has no such section."));
      return;
    }
    if (saved.savedRecommendations().isPresent()
        && !content.template().listsRecommendations(section.get())) {
      result.addViolation(
          Reason.input("recommendations", "This section does not list the recommendations."));
    }
    int most = ReportEvent.ReportSectionSaved.MOST_RECOMMENDATIONS;
    if (saved.savedRecommendations().orElse(List.of()).size() > most) {
      result.addViolation(
          Reason.input(
              "recommendations", "A report can have no more than " + most + " recommendations."));
    }
    if (!ReportBoxIds.fitsSummary(saved.textOf(SUMMARY))) {
      result.addViolation(
          Reason.input(
              SUMMARY,
              "The summary must be " + ReportBoxIds.MOST_SUMMARY_WORDS + " words or fewer."));
    }
    for (String key : saved.answers().keySet()) {
      result.addViolation(NarrativeCheck.optional(saved.answers(), key));

      result.addViolation(
          ReportEvent.ReportSectionSaved.questionOf(key)
              .filter(question -> !content.takes(section.get(), question))
              .map(
                  question ->
                      Reason.input(
                              "answers",
                              "This section does not ask one of the questions that you answered.")
                          .withRemedy("Check its questions, and save it again.")));
    }
  }

  private void validateCheck(
      ReportEvent.ReportTextChecked checked, ReviewStatus review, ReportTemplate template) {
    ReportTextChecks checks = new ReportTextChecks(caseFile, review);
    List<ReportTemplate.Section> sections =
        checked.sections().stream().flatMap(id -> template.section(id).stream()).toList();
    long read = checked.recordVersion();
    if (sections.isEmpty() || sections.size() < checked.sections().size()) {
      result.addViolation(Reason.input("sections", "Select sections of this report to check."));
    } else if (read < 1 || read > checks.recordVersion()) {
      result.addViolation(
          Reason.input("recordVersion", "Open the report again, then check its text."));
    } else if (sections.stream()
        .anyMatch(section -> checks.changeSince(read, section).isPresent())) {
      result.addViolation(
          Reason.integrity(
                  "recordVersion", "The case record has changed since you opened the report.")
              .withRemedy("Read the text again, then confirm that it is still true."));
    }
  }

  /**
   * A fixed version has to be submitted again before its latest text can be read, and a signer's
   * own edit submits it too. Sign-off asks for those checks.
   */
  private void requireCheckedToSubmit(
      PersonId signer, ReviewStatus review, ReportTemplate template) {
    if (!signer.equals(person())
        && ReportStatus.of(review.review(), caseFile.journal()).fixedVersion().isEmpty()) {
      requireChecked(review, template);
    }
  }

  private void requireChecked(ReviewStatus review, ReportTemplate template) {
    Map<String, ReportTextChecks.Need> needs = new ReportTextChecks(caseFile, review).outstanding();
    for (String id : needs.keySet()) {
      String name = template.section(id).orElseThrow().name();
      result.addRequirement(
          Reason.input(id, "Check that the section “" + name + "” is still true."),
          Gaps.WITHOUT_TEXT_CHECK);
    }
  }

  private void requireLatestDecision(ReviewStatus review) {
    if (!result.forbids("review") && SendingRule.isSuperseded(review, caseFile.journal())) {
      result.addRequirement(
          Reason.integrity(
                  "submission", "The decision has changed since this report was sent to you.")
              .withRemedy("Include the changes before you sign it off."),
          Gaps.WITHOUT_LATEST_DECISION);
    }
  }

  private void requireSigner(boolean allowed) {
    if (!allowed) {
      result.addViolation(Reason.input("chair", "Select a person who can sign off this report."));
    }
  }

  private void requireReady(ReviewStatus review, ReportTemplate template) {
    if (!ReportStatus.isDecided(review, template)) {
      result.addViolation(
          Reason.integrity(
              "review", "The report cannot be signed off until the decision is final."));
      return;
    }
    ReportContent content = content(review);
    for (ReportTemplate.Section section : template.sections()) {
      content.unanswered(section).forEach(question -> requireAnswer(section, question));
    }
    for (ReportTemplate.Section section : content.missing()) {
      if (!result.forbids(section.id())) {
        result.addViolation(
            Reason.input(section.id(), "Write the section “" + section.name() + "”."));
      }
    }
  }

  private void requireAnswer(ReportTemplate.Section section, PathwayQuestion question) {
    if (ReportContent.isRequired(question)) {
      result.addRequirement(
          Reason.of(
              question.rule().orElseThrow().at(Enforcement.REFUSE),
              section.id(),
              "Answer “" + question.field().label() + "” in the section “" + section.name() + "”."),
          Gaps.without(question));
    } else if (question.rule().isPresent()) {
      result.note(question.rule(), Gaps.without(question));
    }
  }

  private void requireAwaited(ReportEvent event, long submission) {
    ReportStatus status = ReportStatus.of(event.review(), caseFile.journal());
    if (status.state() == ReportStatus.State.SIGNED_OFF) {
      result.addViolation(
          Reason.integrity("submission", "This report has already been signed off."));
    } else if (status.fixedVersion().filter(entry -> entry.sequence() == submission).isEmpty()) {
      result.addViolation(
          Reason.integrity("submission", "The report has changed since you opened it.")
              .withRemedy("Read the latest version before you sign it off."));
    } else if (!status.awaitedChair().equals(Optional.of(person()))) {
      result.addViolation(
          Reason.authority(
              "Only the chair it was sent to can sign off this report or ask for changes."));
    }
  }
}
