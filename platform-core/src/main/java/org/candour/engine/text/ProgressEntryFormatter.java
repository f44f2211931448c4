package org.candour.engine.text;

import java.util.ArrayList;
import java.util.List;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ProgressEvent.DeadlineExtended;
import org.candour.domain.journal.ProgressEvent.DecisionScheduled;
import org.candour.domain.journal.ProgressEvent.DecisionUnscheduled;
import org.candour.domain.journal.ProgressEvent.NoticeSent;
import org.candour.domain.journal.ProgressEvent.StepDatePlanned;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;

/** Describes entries that schedule, extend or complete a step. */
record ProgressEntryFormatter(CaseNames names) {
  EntryText text(ProgressEvent event) {
    if (event instanceof StepDone stepDone) {
      return done(stepDone);
    }
    if (event instanceof NoticeSent noticeSent) {
      return EntryText.of(
          "Notice emailed: " + names.step(noticeSent.review(), noticeSent.step()),
          noticeSent.step(),
          List.of(
              "To "
                  + Sentence.and(
                      noticeSent.to().stream()
                          .map(
                              person ->
                                  person.equals(PersonId.REFERRER)
                                      ? person.value()
                                      : names.person(person))
                          .sorted()
                          .toList())
                  + ". The task is complete when the email has been sent to all recipients."));
    }
    if (event instanceof ProgressEvent.PackSent sent) {
      return EntryText.of(
          "Meeting pack sent: " + names.step(sent.review(), sent.step()), sent.step(), List.of());
    }
    if (event instanceof DecisionScheduled sittingPlanned) {
      return planned(sittingPlanned);
    }
    if (event instanceof StepDatePlanned dayPlanned) {
      return EntryText.of(
          "Date set: " + names.step(dayPlanned.review(), dayPlanned.step()),
          dayPlanned.step(),
          List.of(dayPlanned.on().displayText() + "."));
    }
    if (event instanceof DeadlineExtended extended) {
      return EntryText.of(
          "Deadline extended: " + names.step(extended.review(), extended.step()),
          extended.step(),
          List.of("Now due by the end of " + LondonTime.format(extended.until()) + "."));
    }
    if (event instanceof ProgressEvent.DecisionDeferred deferred) {
      return EntryText.of(
          "Deferred to another meeting: " + names.step(deferred.review(), deferred.step()),
          FrameworkNames.body(names.framework(), deferred.body()) + ".");
    }
    if (event instanceof DecisionUnscheduled sittingCalledOff) {
      return EntryText.of(
          "Booking cancelled: " + names.step(sittingCalledOff.review(), sittingCalledOff.step()),
          FrameworkNames.body(names.framework(), sittingCalledOff.body()) + ".");
    }
    return EntryText.GENERIC;
  }

  private EntryText done(StepDone stepDone) {
    List<String> sentences = new ArrayList<>();
    stepDone
        .agency()
        .ifPresent(
            a ->
                sentences.add(
                    FrameworkNames.agency(names.framework(), a)
                        + stepDone
                            .answer()
                            .map(x -> ": " + names.choice(stepDone.review(), stepDone.step(), x))
                            .orElse("")
                        + "."));
    if (stepDone.agency().isEmpty()) {
      stepDone
          .answer()
          .ifPresent(x -> sentences.add(names.choice(stepDone.review(), stepDone.step(), x) + "."));
    }
    stepDone
        .writtenBy()
        .ifPresent(
            writer ->
                sentences.add(
                    names.person(writer)
                        + " wrote this return. The sender approved it for the agency."));
    stepDone
        .notice()
        .ifPresent(
            sequence ->
                sentences.add(
                    "The notice in entry " + sequence + " was emailed to all recipients."));
    return EntryText.of(
        names.completedStep(stepDone.review(), stepDone.step()), stepDone.step(), sentences);
  }

  private EntryText planned(DecisionScheduled sittingPlanned) {
    return EntryText.of(
        "Meeting booked: " + names.step(sittingPlanned.review(), sittingPlanned.step()),
        FrameworkNames.body(names.framework(), sittingPlanned.body())
            + ", "
            + sittingPlanned.on().displayText()
            + ".");
  }
}
