package org.candour.application.assurance.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.sections.SectionGap;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.engine.audit.Audit;
import org.candour.engine.audit.AuditAnswer;
import org.candour.engine.audit.AuditSubject;
import org.candour.engine.validation.Journal;

/**
 * An audit's grid, as its report prints it. The report has more readers than the grid, so it has no
 * subject's name, no concern, and none of an agency's own words but its promises.
 */
record AuditResults(AuditView view, Journal journal, boolean statesOmissions) {

  /** The first wording that says what the report leaves out. One sent earlier keeps its words. */
  static final int LAYOUT = 2;

  String purpose() {
    int asked = view.agencies().size();
    int subjects = audit().subjects().size();
    int standards = audit().gradedQuestions().size();
    return audit().rules().hasSubjects()
        ? "We asked "
            + asked
            + (asked == 1 ? " agency to audit its" : " agencies to audit their")
            + " work with "
            + subjects
            + (subjects == 1 ? " person." : " people.")
        : "We asked "
            + Plural.count(asked, "organisation")
            + " for a self-assessment"
            + (standards == 0 ? "." : " against " + Plural.count(standards, "standard") + ".");
  }

  Passage.KeyFigures.Figure returned() {
    return new Passage.KeyFigures.Figure(
        received() + " of " + view.agencies().size() * audit().topics().size(),
        audit().rules().hasSubjects()
            ? "audit forms were returned"
            : "self-assessments were returned");
  }

  List<Passage> method() {
    List<Passage> passages = new ArrayList<>();
    if (audit().rules().hasSubjects()) {
      passages.add(new Passage.Heading("What each agency was asked about each person"));
      passages.add(
          new Passage.Points(audit().questions().stream().map(AuditQuestion::text).toList()));
    }
    passages.add(new Passage.Heading("Who took part"));
    passages.add(
        new Passage.Table(
            "Who took part",
            audit().rules().hasSubjects()
                ? List.of("Agency", "Forms returned")
                : List.of("Organisation", "Self-assessment"),
            view.agencies().stream()
                .map(agency -> List.of(agency.name(), progress(agency)))
                .toList()));
    return passages;
  }

  private String progress(AuditView.Party agency) {
    if (audit().rules().hasSubjects()) {
      return received(agency) + " of " + audit().topics().size();
    }
    if (received(agency) == 0) {
      return "Not returned";
    }
    if (erasedForms(agency) > 0) {
      return "Returned, but since erased";
    }
    return audit().moderation(agency.id()).isPresent() ? "Returned and moderated" : "Returned";
  }

  List<Passage> answers() {
    if (received() == 0) {
      return List.of();
    }
    List<Passage> passages = new ArrayList<>(erasures());
    if (audit().rules().hasSubjects()) {
      audit().gradedQuestions().forEach(question -> passages.addAll(bySubject(question)));
    } else if (!audit().gradedQuestions().isEmpty() && !graded().isEmpty()) {
      passages.addAll(byStandard());
    }
    for (AuditQuestion question : audit().questions()) {
      if (question.kind() == AuditQuestion.Kind.NUMERIC
          && view.replies(question).stream().anyMatch(reply -> reply.own().number().isPresent())) {
        passages.add(new Passage.Heading(question.text()));
        passages.add(new Passage.Words(view.describe(question)));
      }
    }
    return passages;
  }

  /** Says what the results leave out because it has been erased. */
  private List<Passage> erasures() {
    long forms = view.agencies().stream().mapToLong(this::erasedForms).sum();
    long moderations = view.agencies().stream().filter(this::hasErasedModeration).count();
    List<Passage> sentences = new ArrayList<>();
    if (forms > 0) {
      sentences.add(
          new Passage.Words(
              "These results leave out %s, because %s answers have been erased."
                  .formatted(Plural.count(forms, "form"), Plural.choose(forms, "its", "their"))));
    }
    if (moderations > 0) {
      sentences.add(
          new Passage.Words(
              "These results leave out the grades of %s, because %s moderation has been erased."
                  .formatted(
                      Plural.count(moderations, "self-assessment"),
                      Plural.choose(moderations, "its", "their"))));
    }
    return sentences;
  }

  private long erasedForms(AuditView.Party agency) {
    return audit().topics().stream()
        .flatMap(topic -> audit().form(agency.id(), topic.id()).stream())
        .filter(Audit.Form::isErased)
        .count();
  }

  private boolean hasErasedModeration(AuditView.Party agency) {
    return audit().moderation(agency.id()).filter(Audit.Form::isErased).isPresent();
  }

  /** Returns the organisations whose self-assessments have grades that can be counted. */
  private List<AuditView.Party> graded() {
    return view.agencies().stream()
        .filter(agency -> received(agency) > erasedForms(agency) && !hasErasedModeration(agency))
        .toList();
  }

  private List<AuditView.Reply> gradesFor(AuditQuestion standard) {
    Set<AuditView.Party> graded = Set.copyOf(graded());
    return view.replies(standard).stream()
        .filter(reply -> graded.contains(reply.agency()))
        .toList();
  }

  private List<Passage> bySubject(AuditQuestion question) {
    List<AuditView.Reply> replies = view.replies(question);
    return List.of(
        new Passage.Heading(question.text()),
        new Passage.Note("Number of forms with each grade."),
        bars(question.text(), replies),
        table(
            "Subject",
            audit().subjects(),
            AuditSubject::label,
            subject -> replies.stream().filter(reply -> reply.subject().equals(subject)).toList()));
  }

  private List<Passage> byStandard() {
    List<AuditView.Reply> replies =
        audit().gradedQuestions().stream()
            .flatMap(question -> gradesFor(question).stream())
            .toList();
    List<Passage> passages = new ArrayList<>();
    passages.add(new Passage.Heading("Grades across all standards"));
    passages.add(
        new Passage.Note(
            "Each organisation has one grade for each standard. " + moderation(replies)));
    passages.add(bars("Grades across all standards", replies));
    passages.add(new Passage.Heading("Grades for each standard"));
    passages.add(
        table("Standard", audit().gradedQuestions(), AuditQuestion::text, this::gradesFor));
    if (!awaitsForms()) {
      passages.add(new Passage.Heading("Grades for each organisation"));
      passages.add(
          table(
              "Organisation",
              graded(),
              AuditView.Party::name,
              agency -> replies.stream().filter(reply -> reply.agency().equals(agency)).toList()));
      passages.addAll(promises());
    } else if (statesOmissions) {
      passages.add(
          new Passage.Words(
              "This report leaves out each organisation’s grades and promised improvements, because "
                  + Plural.count(awaited().size(), "organisation has", "organisations have")
                  + " yet to reply."));
    }
    return passages;
  }

  /** Says whose grades were moderated, because the rest are self-awarded. */
  private String moderation(List<AuditView.Reply> replies) {
    long moderated =
        graded().stream().filter(agency -> audit().moderation(agency.id()).isPresent()).count();
    int counted = graded().size();
    if (moderated == 0) {
      return "These are the organisations’ own grades."
          + (counted == received() ? " None was moderated." : "");
    }
    long changed =
        replies.stream().filter(reply -> !reply.grade().equals(reply.own().answer())).count();
    return "We moderated "
        + moderated
        + " of the "
        + Plural.count(counted, "self-assessment")
        + (counted == received() ? " returned" : " counted here")
        + ", which changed "
        + (changed == 0 ? "no grades" : Plural.count(changed, "grade"))
        + (moderated < counted ? ". The others keep their own grades." : ".");
  }

  private List<Passage> promises() {
    List<List<String>> rows =
        view.promises().stream()
            .map(each -> List.of(each.organisation().name(), each.standard().text(), each.text()))
            .toList();
    return rows.isEmpty()
        ? List.of()
        : List.of(
            new Passage.Heading("Promised improvements"),
            new Passage.Table(
                "Promised improvements",
                List.of("Organisation", "Standard", "What it will improve"),
                rows));
  }

  private Passage bars(String name, List<AuditView.Reply> replies) {
    List<String> scale = scale(replies);
    long most = scale.stream().mapToLong(grade -> count(replies, grade)).max().orElse(0);
    List<Passage.Bars.Bar> bars = new ArrayList<>();
    for (String grade : scale) {
      long count = count(replies, grade);
      bars.add(new Passage.Bars.Bar(grade, count, Long.toString(count), count == most));
    }
    return new Passage.Bars(name, bars);
  }

  private <T> Passage table(
      String head,
      List<T> items,
      Function<T, String> name,
      Function<T, List<AuditView.Reply>> replies) {
    List<AuditView.Reply> all = items.stream().map(replies).flatMap(List::stream).toList();
    List<String> scale = scale(all);
    List<List<String>> rows = new ArrayList<>();
    items.forEach(item -> rows.add(row(name.apply(item), replies.apply(item), scale)));
    rows.add(row("Total", all, scale));
    return new Passage.Table(
        "Grades for each " + Sentence.uncapitalise(head),
        Stream.concat(Stream.of(head), scale.stream()).toList(),
        rows,
        true);
  }

  private static List<String> row(String name, List<AuditView.Reply> replies, List<String> scale) {
    return Stream.concat(
            Stream.of(name), scale.stream().map(grade -> Long.toString(count(replies, grade))))
        .toList();
  }

  private List<String> scale(List<AuditView.Reply> replies) {
    return Stream.concat(
            audit().grades().stream(),
            Stream.of(AuditAnswer.NO_INFORMATION).filter(none -> count(replies, none) > 0))
        .toList();
  }

  private static long count(List<AuditView.Reply> replies, String grade) {
    return replies.stream().filter(reply -> reply.grade().equals(grade)).count();
  }

  List<SectionGap> gaps() {
    if (received() == 0) {
      return List.of(new SectionGap("No form has been returned", true));
    }
    if (!awaitsForms()) {
      return List.of();
    }
    return List.of(
        SectionGap.advice(
            audit().rules().hasSubjects()
                ? "Some forms have not been returned"
                : "Each organisation’s grades and promises are left out until every return has been received or closed."));
  }

  /** An agency that has yet to answer must not see how another was graded. */
  private boolean awaitsForms() {
    return !awaited().isEmpty();
  }

  /** Returns the agencies that owe a form, unless their request has been closed. */
  List<AuditView.Party> awaited() {
    Set<String> closed =
        journal
            .active()
            .flatMap(
                known ->
                    known.event() instanceof ReturnEvent.ReturnClosed closing
                        ? Stream.of(closing.agency())
                        : Stream.<String>empty())
            .collect(Collectors.toSet());
    return view.agencies().stream()
        .filter(
            agency -> !audit().unanswered(agency.id()).isEmpty() && !closed.contains(agency.id()))
        .toList();
  }

  private int received() {
    return view.agencies().stream().mapToInt(this::received).sum();
  }

  private int received(AuditView.Party agency) {
    return audit().topics().size() - audit().unanswered(agency.id()).size();
  }

  private Audit audit() {
    return view.audit();
  }
}
