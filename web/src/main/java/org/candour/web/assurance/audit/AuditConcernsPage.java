package org.candour.web.assurance.audit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.candour.application.assurance.audit.AuditView;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.time.LondonTime;
import org.candour.engine.audit.AuditFields;
import org.candour.engine.audit.AuditSubject;
import org.candour.engine.audit.UrgentConcern;
import org.candour.engine.text.FormattedEntry;
import org.candour.engine.text.FrameworkNames;
import org.candour.web.common.form.FormView;
import org.candour.web.common.form.Question;

/**
 * View model of an audit's urgent concerns, with the form that raises one.
 *
 * @param about the forms that the reader can raise a concern on; empty if there are none
 */
public record AuditConcernsPage(
    AuditUrls urls,
    String caption,
    List<Line> concerns,
    List<Option> about,
    List<Question> questions) {

  /** One concern, with the questions about it that the reader can still answer. */
  public record Line(
      long sequence,
      String title,
      String raised,
      String text,
      String shared,
      String action,
      List<Question> questions) {}

  static AuditConcernsPage of(AuditView view, FormView form) {
    List<Option> about = new ArrayList<>();

    List<AuditView.Party> agencies =
        view.agencies().stream().filter(view::canRaiseConcern).toList();
    for (AuditView.Party agency : agencies) {
      for (AuditSubject subject : view.audit().topics()) {
        String value = agency.id() + "/" + subject.id();
        about.add(
            new Option(
                value, subject.title() + (agencies.size() > 1 ? " (" + agency.name() + ")" : "")));
      }
    }
    return new AuditConcernsPage(
        AuditUrls.of(view),
        view.caseView().title(),
        view.audit().concerns().stream()
            .sorted(Comparator.comparing(concern -> !concern.isOpen()))
            .map(concern -> line(view, concern, form))
            .toList(),
        about,
        questions(
            "", Set.of(AuditFields.CONCERN, AuditFields.SHARED_WITH, AuditFields.SHARED_ON), form));
  }

  /** Returns the start of the field names of one concern's form. */
  static String prefix(long sequence) {
    return "c" + sequence + "-";
  }

  private static Line line(AuditView view, UrgentConcern concern, FormView form) {

    Set<String> asked = new HashSet<>();
    if (view.canRecordSharing(concern)) {
      asked.addAll(Set.of(AuditFields.SHARED_WITH, AuditFields.SHARED_ON));
    }
    if (view.canFollowUp(concern)) {
      asked.add(AuditFields.ACTION);
    }
    FormattedEntry raised = view.caseView().formatter().of(concern.raised().entry());
    return new Line(
        concern.sequence(),
        view.audit()
                .topic(concern.subject())
                .map(AuditSubject::title)
                .orElseGet(() -> AuditSubject.label(concern.subject()))
            + ", from "
            + FrameworkNames.agency(view.caseView().caller().framework(), concern.agency()),
        "Raised by " + raised.by() + " on " + raised.when(),
        concern.text(),
        concern.sharedWith()
            + concern.sharedOn().map(day -> ", on " + LondonTime.format(day)).orElse(""),
        concern.action(),
        questions(prefix(concern.sequence()), asked, form));
  }

  private static List<Question> questions(String prefix, Set<String> ids, FormView form) {
    return AuditFields.ALL.stream()
        .filter(field -> ids.contains(field.id()))
        .map(
            field -> {
              Question question = Question.of(prefix + field.id(), field, form);
              return field.kind() == FieldKind.NARRATIVE ? question.asRequired() : question;
            })
        .toList();
  }
}
