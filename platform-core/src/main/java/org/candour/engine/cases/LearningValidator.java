package org.candour.engine.cases;

import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.learning.Themes;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.learning.Bulletin;
import org.candour.engine.learning.Course;
import org.candour.engine.learning.LearningJournal;
import org.candour.engine.learning.LearningMeeting;
import org.candour.engine.learning.ReviewFinding;
import org.candour.engine.validation.UnknownIds;
import org.candour.engine.validation.ValidationResult;

/** Validates findings, bulletins, learning events and courses. */
record LearningValidator(
    CaseContext context, CaseFile caseFile, Readership readership, ValidationResult result) {
  private static final int MAX_FINDING_LENGTH = 2_000;
  private static final int MAX_LINE_LENGTH = 200;
  private static final int MAX_LINKED_FINDINGS = 100;

  void validate(LearningEvent event) {
    Optional<ReviewStatus> review = context.review(event.review(), result);
    if (review.isEmpty()) {
      return;
    }
    LearningJournal journal = new LearningJournal(caseFile.journal());
    if (event instanceof LearningEvent.AttendeeNamed named) {
      requireAgency(
          named.agency(),
          planned(journal, named, named.meeting())
              .map(LearningMeeting::agencies)
              .orElse(List.of(named.agency())));
      requireText(
          named,
          LearningEvent.ATTENDEE,
          "Enter the name of the person who will attend.",
          MAX_LINE_LENGTH);
    } else if (event instanceof LearningEvent.LearningShared shared) {
      validateBriefing(shared, journal);
    } else {
      requireReader(review.get());
      validateFinding(event, journal);
      validateMeeting(event, journal);
      validateCourse(event, review.get(), journal.course(event.review()));
    }
  }

  /**
   * Anyone who can record a finding can reword it. Only the business unit can reword a shared
   * finding, because the whole partnership reads it.
   */
  void validateRewording(
      LearningEvent.FindingRecorded finding, CorrectionEvent.Corrected correction) {
    validate(
        new LearningEvent.FindingRecorded(
            finding.review(), finding.finding(), correction.answers()));
    boolean shared =
        new LearningJournal(caseFile.journal())
            .finding(finding.finding())
            .filter(found -> found.filed().shared())
            .isPresent();
    if (shared && !context.isBusinessUnit()) {
      result.addViolation(
          Reason.authority(
                  "Only the business unit can reword a finding that is shared with the whole partnership.")
              .withRemedy("Ask the business unit to change it."));
    }
  }

  /** A scrutineer changes no case, but can record the findings of a matter that is their own. */
  private void requireReader(ReviewStatus review) {
    if (!review.type().isMatter()
        || review.steps().stream().noneMatch(step -> context.owns(review, step))) {
      result.addViolation(context.outsiderRefusal());
    }
    if (!readership.readsCase(caseFile, context.assessment(), context.proposal().by().person())) {
      result.addViolation(
          Reason.authority("Only people who can read the whole review can record its learning."));
    }
  }

  private void validateFinding(LearningEvent event, LearningJournal journal) {
    Themes themes = caseFile.frameworks().themes(context.authority().day());
    ActionPlan plan = context.assessment().plan().ofReview(event.review());
    if (event instanceof LearningEvent.FindingRecorded) {
      requireText(event, LearningEvent.FINDING, "Enter the finding.", MAX_FINDING_LENGTH);
    } else if (event instanceof LearningEvent.FindingClassified filed) {
      Optional<LearningEvent.FindingClassified> before =
          journal.finding(filed.finding()).map(ReviewFinding::filed);
      refuseUnless(
          journal.hasFinding(filed.review(), filed.finding()),
          "finding",
          "That finding is not part of this review.");
      refuseUnless(!filed.themes().isEmpty(), "themes", "Select at least one theme.");
      result.addViolation(
          themes.validate(
              filed.themes(),
              before.map(LearningEvent.FindingClassified::themes).orElse(List.of())));
      refuseUnless(
          filed.addressedBy().stream()
              .allMatch(id -> plan.recommendation(id).isPresent() || plan.action(id).isPresent()),
          "addressedBy",
          "Select only the recommendations and actions of this review.");
      if (filed.shared() != before.filter(LearningEvent.FindingClassified::shared).isPresent()
          && !context.isBusinessUnit()) {
        result.addViolation(
            Reason.authority(
                "Only the business unit can decide whether a finding is shared with the whole partnership."));
      }
    } else if (event instanceof LearningEvent.RecommendationClassified filed) {
      refuseUnless(
          plan.recommendation(filed.recommendation()).isPresent(),
          "recommendation",
          "That recommendation is not part of this review.");
      result.addViolation(
          themes.validate(filed.themes(), journal.themesOf(filed.recommendation())));
    }
  }

  private void validateMeeting(LearningEvent event, LearningJournal journal) {
    if (event instanceof LearningEvent.LearningMeetingArranged arranged) {
      if (journal.meeting(arranged.meeting()).isPresent()) {
        planned(journal, event, arranged.meeting());
      }
      requireText(event, LearningEvent.TITLE, "Enter a title.", MAX_LINE_LENGTH);
      requireText(
          event, LearningEvent.VENUE, "Enter the venue or joining details.", MAX_FINDING_LENGTH);
      refuseUnless(!arranged.agencies().isEmpty(), "agencies", "Select the agencies to invite.");
      Set<String> known =
          context.authority().framework().orElse(context.framework()).agencies().keySet();
      arranged.agencies().stream()
          .filter(agency -> !known.contains(agency))
          .forEach(
              agency ->
                  result.addViolation(UnknownIds.refusal(agency, "agencies", known, "agency")));
    } else if (event instanceof LearningEvent.LearningMeetingCancelled cancelled) {
      planned(journal, event, cancelled.meeting());
    } else if (event instanceof LearningEvent.LearningMeetingHeld held) {
      Optional<LearningMeeting> meeting =
          journal
              .meeting(held.meeting())
              .filter(found -> found.review().equals(held.review()) && !found.cancelled());
      refuseUnless(
          meeting.isPresent(),
          "event",
          "That learning event was cancelled, or is not part of this review.");
      meeting.ifPresent(
          found -> {
            refuseUnless(
                !found.details().startsAt().start().isAfter(context.proposal().now()),
                "attended",
                "You cannot record attendance before the event has started.");
            refuseUnless(
                !held.attended().isEmpty() && found.agencies().containsAll(held.attended()),
                "attended",
                "Select the invited agencies that attended.");
          });
    }
  }

  private Optional<LearningMeeting> planned(
      LearningJournal journal, LearningEvent event, String id) {
    Optional<LearningMeeting> meeting =
        journal
            .meeting(id)
            .filter(found -> found.review().equals(event.review()) && found.isPlanned());
    refuseUnless(meeting.isPresent(), "event", "This learning event has been held or cancelled.");
    return meeting;
  }

  private void validateBriefing(LearningEvent.LearningShared shared, LearningJournal journal) {
    Optional<Bulletin> bulletin = journal.bulletin(shared.item());
    Optional<LearningMeeting> meeting =
        journal.meeting(shared.item()).filter(found -> found.attended().isPresent());
    Optional<LocalDate> from =
        bulletin
            .map(Bulletin::sentOn)
            .or(() -> meeting.map(found -> found.details().startsAt().day()));
    if (from.isEmpty()) {
      result.addViolation(Reason.integrity("item", "There is no learning to share yet."));
      return;
    }
    requireAgency(
        shared.agency(),
        bulletin.map(Bulletin::agencies).orElseGet(() -> meeting.orElseThrow().agencies()));
    requireText(
        shared,
        LearningEvent.BRIEFED,
        "Enter which staff were briefed, and how.",
        MAX_FINDING_LENGTH);
    refuseUnless(
        !shared.on().isAfter(context.authority().day()),
        "on",
        "The date must be today or in the past.");
    refuseUnless(
        !shared.on().isBefore(from.get()),
        "on",
        "The date must be " + LondonTime.format(from.get()) + " or later.");
  }

  private void requireAgency(String agency, List<String> asked) {
    refuseUnless(asked.contains(agency), "agency", "Select an agency that was asked.");
    if (!context.worksFor(agency) && !context.isBusinessUnit()) {
      result.addViolation(
          Reason.authority("Only the agency, or the business unit, can answer for it."));
    }
  }

  private void validateCourse(LearningEvent event, ReviewStatus review, Course course) {
    if (event instanceof LearningEvent.CourseFindingsLinked linked) {
      refuseUnless(Course.isCourse(review.type()), "review", "This is not a course.");
      refuseUnless(
          linked.findings().size() <= MAX_LINKED_FINDINGS,
          "findings",
          "Select no more than " + MAX_LINKED_FINDINGS + " findings.");
    } else if (event instanceof LearningEvent.ParticipantAdded) {

      refuseUnless(Course.isCourse(review.type()), "review", "This is not a course.");
      refuseUnless(
          course.participants().size() < Course.MAX_PARTICIPANTS,
          "list",
          "A course can have no more than " + Course.MAX_PARTICIPANTS + " participants.");
      refuseUnless(
          TextInput.length(event.textOf(LearningEvent.PARTICIPANT)) <= MAX_LINE_LENGTH,
          "list",
          "A name must be " + MAX_LINE_LENGTH + " characters or fewer.");
    } else if (event instanceof LearningEvent.SurveySent sent) {
      refuseUnless(
          review.type().steps().stream()
              .anyMatch(step -> step.items().survey().equals(Optional.of(sent.audience()))),
          "audience",
          "The policy has no survey of " + sent.audience().code() + " for this.");
      refuseUnless(
          !course.recipients(sent.audience()).isEmpty(),
          "audience",
          "Add the email addresses of the " + sent.audience().code() + " first.");
    }
  }

  private void requireText(LearningEvent event, String key, String ifMissing, int longest) {
    refuseUnless(!event.textOf(key).isBlank(), key, ifMissing);
    refuseUnless(
        TextInput.length(event.textOf(key)) <= longest,
        key,
        String.format(Locale.UK, "The text must be %,d characters or fewer.", longest));
  }

  private void refuseUnless(boolean valid, String field, String message) {
    if (!valid) {
      result.addViolation(Reason.input(field, message));
    }
  }
}
