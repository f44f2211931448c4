package org.candour.web.assurance.audit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.candour.application.assurance.audit.AuditView;
import org.candour.domain.form.FieldKind;
import org.candour.domain.time.LondonTime;
import org.candour.engine.audit.AuditFields;
import org.candour.engine.audit.AuditSubject;
import org.candour.engine.audit.UrgentConcern;
import org.candour.engine.text.FormattedEntry;
import org.candour.engine.text.FrameworkNames;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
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
    List<Question.Pick> about,
    List<Question> questions,
    String key,
    ErrorSummary errors) {
  static final String ABOUT = "about";
  static final String CONCERN = "concern";

  /** One concern, with the questions about it that the reader can still answer. */
  public record Line(
      long sequence,
      String title,
      String raised,
      String text,
      String shared,
      String action,
      List<Question> questions) {}

  static AuditConcernsPage of(AuditView view, FormData form, List<FieldError> errors) {
    List<Question.Pick> about = new ArrayList<>();
    boolean writes = !view.caseView().caller().closed();
    List<AuditView.Party> agencies =
        view.agencies().stream().filter(agency -> writes && view.answersFor(agency)).toList();
    for (AuditView.Party agency : agencies) {
      for (AuditSubject subject : view.audit().topics()) {
        String value = agency.id() + "/" + subject.id();
        about.add(
            new Question.Pick(
                value,
                subject.title() + (agencies.size() > 1 ? " (" + agency.name() + ")" : ""),
                form.is(ABOUT, value)));
      }
    }
    return new AuditConcernsPage(
        AuditUrls.of(view),
        view.caseView().title(),
        view.audit().concerns().stream()
            .sorted(Comparator.comparing(concern -> !concern.isOpen()))
            .map(concern -> line(view, concern, writes, form, errors))
            .toList(),
        about,
        questions(
            "",
            Set.of(AuditFields.CONCERN, AuditFields.SHARED_WITH, AuditFields.SHARED_ON),
            form,
            errors),
        UUID.randomUUID().toString(),
        ErrorSummary.of(errors));
  }

  /** Returns the start of the field names of one concern's form. */
  static String prefix(long sequence) {
    return "c" + sequence + "-";
  }

  private static Line line(
      AuditView view,
      UrgentConcern concern,
      boolean writes,
      FormData form,
      List<FieldError> errors) {
    Set<String> asked = new HashSet<>();
    if (writes
        && concern.sharedWith().isEmpty()
        && (view.lead()
            || view.agency(concern.agency()).filter(AuditView.Party::own).isPresent())) {
      asked.addAll(Set.of(AuditFields.SHARED_WITH, AuditFields.SHARED_ON));
    }
    if (writes && concern.isOpen() && view.lead()) {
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
        questions(prefix(concern.sequence()), asked, form, errors));
  }

  private static List<Question> questions(
      String prefix, Set<String> ids, FormData form, List<FieldError> errors) {
    return AuditFields.ALL.stream()
        .filter(field -> ids.contains(field.id()))
        .map(
            field -> {
              Question question =
                  Question.of(prefix + field.id(), field, Optional.empty(), false, form, errors);
              return field.kind() == FieldKind.NARRATIVE ? question.asRequired() : question;
            })
        .toList();
  }
}
