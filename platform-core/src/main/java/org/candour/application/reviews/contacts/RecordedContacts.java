package org.candour.application.reviews.contacts;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.CaseJournalIndex;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.contacts.Contacts;
import org.candour.engine.contacts.StepContacts;

/**
 * What a case's journal says about contact. It changes only with the case's assessment, so it can
 * be kept with it.
 *
 * @param steps the steps that are repeated for each person and apply to the case, as drawn
 */
public record RecordedContacts(
    Optional<PersonId> lead, Contacts contacts, Map<ReviewStepKey, StepContacts> steps) {
  public RecordedContacts {
    steps = Collections.unmodifiableMap(new LinkedHashMap<>(steps));
  }

  /** Reads the whole case, so the caller must have checked who it is for. */
  public static RecordedContacts of(CaseView view, CaseFile caseFile) {
    CaseJournalIndex index = new CaseJournalIndex(view.assessment().knownAt(), caseFile);
    Contacts contacts =
        Contacts.of(index.journal(), view.assessment().facts().meanings())
            .withSubject(view.family());
    Map<ReviewStepKey, StepContacts> steps = new LinkedHashMap<>();
    for (ReviewStatus review : view.assessment().all()) {
      ReviewJournalIndex entries =
          index.review(review.review()).orElseThrow().reopened(review.type());
      for (StepStatus step : review.stepsAsDrawn()) {
        String id = step.step().id();
        step.step()
            .items()
            .people()
            .filter(list -> step.state() != StepStatus.State.NOT_ASKED)
            .ifPresent(
                list ->
                    steps.put(
                        new ReviewStepKey(review.review(), id),
                        new StepContacts(contacts.in(list), entries.of(id))));
      }
    }
    return new RecordedContacts(Contacts.lead(caseFile.journal()), contacts, steps);
  }
}
