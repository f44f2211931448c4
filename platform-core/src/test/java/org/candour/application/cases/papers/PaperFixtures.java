package org.candour.application.cases.papers;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.candour.application.cases.family.SubjectView;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Meanings;
import org.candour.domain.criteria.Value;
import org.candour.domain.time.OnDate;
import org.candour.engine.Northshire;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;

/** Subjects under a policy whose ids suggest nothing, so that only a declared meaning is read. */
final class PaperFixtures {

  static final Value YES = new Value.YesNo(true);

  static final DeclaredMeanings DECLARED =
      declaring(
          Map.of(
              "who", Meaning.SUBJECT_NAME,
              "since", Meaning.SUBJECT_BIRTH,
              "when", Meaning.INCIDENT_DATE,
              "hurt", Meaning.SUBJECT_HARMED,
              "lost", Meaning.SUBJECT_DIED,
              "until", Meaning.SUBJECT_DEATH));

  private PaperFixtures() {}

  static DeclaredMeanings declaring(Map<String, Meaning> meanings) {
    return new DeclaredMeanings(1, new Meanings(meanings, Map.of()), meanings.keySet());
  }

  static Value day(String iso) {
    return new Value.Moment(new OnDate(LocalDate.parse(iso)));
  }

  static Value text(String words) {
    return new Value.Text(words);
  }

  static SubjectView subject(Map<String, Value> facts) {
    return subject(DECLARED, Map.of(), facts);
  }

  static SubjectView subject(
      DeclaredMeanings meanings, Map<String, Value> recorded, Map<String, Value> answers) {
    Facts facts = meanings.applyTo(new Facts(answers));
    Family family = new Family(new FamilyMember(Family.SUBJECT, recorded), List.of());
    return SubjectView.all(family.withFacts(facts, Northshire.FIRST), facts).get(0);
  }

  static PaperSubjects subjects(SubjectView... all) {
    return new PaperSubjects(List.of(all), DECLARED, true);
  }
}
