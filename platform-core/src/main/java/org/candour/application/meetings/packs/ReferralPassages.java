package org.candour.application.meetings.packs;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.cases.papers.AnswerLayout;
import org.candour.application.cases.papers.DeclaredMeanings;
import org.candour.application.cases.referral.SentReferral;
import org.candour.application.cases.referral.SentReferral.Given;
import org.candour.application.cases.referral.SentReferral.Topic;
import org.candour.application.cases.returns.AnswerPassages;
import org.candour.document.write.pdf.FittedTables;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Passage.Labelled.Row;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.time.LondonTime;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.referrals.CaseReferral;

/** Lays out a referral as it was sent: its subjects, its details, its answers and other people. */
record ReferralPassages(DeclaredMeanings meanings, RestrictedWords unsafe) {

  List<Passage> of(CaseReferral referral) {
    List<SentReferral.Part> parts = SentReferral.of(referral).partsToCirculate();
    List<Passage> passages = new ArrayList<>();
    about(parts, Topic.SUBJECT).forEach(subject -> subject(subject, passages));
    List<Given> details = new ArrayList<>();
    List<Given> said = new ArrayList<>();
    about(parts, Topic.CASE).forEach(part -> details.addAll(part.given()));
    about(parts, Topic.REFERRAL)
        .flatMap(part -> part.given().stream())
        .forEach(
            given ->
                (AnswerLayout.isBrief(given.question(), given.text()) ? details : said).add(given));
    section("Case details", details, List.of(), passages);
    section("What the referrer said", said, List.of(), passages);
    otherPeople(about(parts, Topic.RELATIVE).toList(), passages);
    return passages;
  }

  private static Stream<SentReferral.Part> about(List<SentReferral.Part> parts, Topic topic) {
    return parts.stream().filter(part -> part.topic() == topic);
  }

  /** The heading gives the name, and one fact replaces the yes or no for each kind of harm. */
  private void subject(SentReferral.Part part, List<Passage> passages) {
    String name = part.title().replace(SentReferral.AS_SUBJECT, "");
    List<Given> rest = new ArrayList<>(part.given());
    rest.removeIf(given -> given.text().equals(name));
    List<Passage.Facts.Fact> harm = new ArrayList<>();
    boolean died = rest.removeIf(given -> says(given, Meaning.SUBJECT_DIED, true));
    boolean harmed = rest.removeIf(given -> says(given, Meaning.SUBJECT_HARMED, true));
    if (died || harmed) {
      harm.add(new Passage.Facts.Fact("Harm", died ? "Died" : "Seriously harmed"));
      rest.removeIf(given -> meanings.of(given.question()) == Meaning.SUBJECT_HARMED);
    }
    rest.removeIf(given -> says(given, Meaning.SUBJECT_DIED, false));
    if (rest.isEmpty() && harm.isEmpty()) {
      passages.add(new Passage.Heading(name));
    }
    section(name, rest, harm, passages);
  }

  private boolean says(Given given, Meaning meaning, boolean yes) {
    return meanings.of(given.question()) == meaning
        && given.value().open().equals(new Value.YesNo(yes));
  }

  private void section(
      String heading,
      List<Given> answers,
      List<Passage.Facts.Fact> afterDates,
      List<Passage> passages) {
    List<Passage.Facts.Fact> facts = new ArrayList<>();
    List<Passage.Facts.Fact> others = new ArrayList<>(afterDates);
    List<Row> rows = new ArrayList<>();
    for (Given given : answers) {
      Field question = given.question();
      if (AnswerLayout.isBrief(question, given.text())) {
        (question.kind().isDate() ? facts : others)
            .add(new Passage.Facts.Fact(question.label(), text(given)));
      } else {
        rows.add(
            new Row(question.label(), false, "", FittedTables.in(AnswerPassages.of(text(given)))));
      }
    }
    facts.addAll(others);
    if (!facts.isEmpty() || !rows.isEmpty()) {
      passages.add(new Passage.Heading(heading));
    }
    if (!facts.isEmpty()) {
      passages.add(new Passage.Facts(facts));
    }
    if (!rows.isEmpty()) {
      passages.add(new Passage.Labelled(rows));
    }
  }

  private void otherPeople(List<SentReferral.Part> people, List<Passage> passages) {
    if (people.isEmpty()) {
      return;
    }
    List<String> heads =
        people.stream()
            .flatMap(person -> person.given().stream())
            .map(given -> given.question().label())
            .distinct()
            .toList();
    List<List<String>> rows =
        people.stream()
            .map(person -> heads.stream().map(head -> cell(person, head)).toList())
            .toList();
    passages.add(new Passage.Heading("Other people"));
    passages.add(new Passage.Table("Other people", heads, rows));
  }

  private String cell(SentReferral.Part person, String head) {
    return person.given().stream()
        .filter(given -> given.question().label().equals(head))
        .map(this::text)
        .findFirst()
        .orElse("");
  }

  private String text(Given given) {
    String text = unsafe.withholdFrom(given.text());
    return given.question().kind().isDate() ? LondonTime.shorten(text) : text;
  }
}
