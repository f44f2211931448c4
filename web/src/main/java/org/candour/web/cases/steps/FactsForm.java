package org.candour.web.cases.steps;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.casework.cases.CaseView;
import org.candour.casework.request.Caller;
import org.candour.criteria.Facts;
import org.candour.criteria.Value;
import org.candour.form.Field;
import org.candour.rule.Reason;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.DayDoubts;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormAnswers;
import org.candour.web.form.LastWord;
import org.candour.web.form.Question;
import org.candour.web.form.Revision;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;

/**
 * The form for a case's facts. It is prefilled with the known values, and only changes are
 * recorded.
 */
record FactsForm(CaseView view, Caller caller, Submitted said) {
  private List<Field> fields() {
    return List.copyOf(view.framework().facts().values());
  }

  private Map<String, Value> known() {
    return view.assessment().facts().values();
  }

  private Revision revision() {
    return new Revision(FormAnswers.FACT, fields(), known(), said);
  }

  FactsPage page(List<FieldError> wrong) {
    Revision revision = revision();
    Submitted shown = revision.shownAgain();
    List<Question> questions =
        fields().stream()
            .map(
                f ->
                    Question.of(FormAnswers.FACT + f.id(), f, Optional.empty(), true, shown, wrong))
            .toList();
    String address = CaseHead.address(caller, view.reference());
    return new FactsPage(
        view.reference(),
        CaseHead.name(view),
        address + "/facts",
        address,
        questions,
        revision.shown(),
        doubts().asked(),
        TermsFields.of(said, false, "", wrong),
        ErrorSummary.of(wrong));
  }

  /** Returns an error for each fact that another user changed while this form was open. */
  List<FieldError> overtaken() {
    return revision().overtaken(field -> new LastWord(view).on(field.id()));
  }

  List<FieldError> wrong() {
    Revision revision = revision();
    List<FieldError> wrong = new ArrayList<>(overtaken());
    wrong.addAll(FormAnswers.read(FormAnswers.FACT, revision.touched(), said).wrong());
    wrong.addAll(revision.emptied());
    wrong.addAll(doubts().wrong());
    if (wrong.isEmpty() && changed().isEmpty()) {
      wrong.add(FieldError.input("", "Change at least one of the answers, or cancel"));
    }
    wrong.addAll(TermsFields.wrong(said));
    return wrong;
  }

  private DayDoubts doubts() {
    Map<String, Value> all = new HashMap<>(known());
    all.putAll(changed());
    return new DayDoubts(
        FormAnswers.FACT, view.framework(), new Facts(all), changed().keySet(), said);
  }

  FieldError wrong(Reason reason) {
    String field = reason.field().orElse("");
    return FieldError.of(
        reason,
        view.framework().facts().containsKey(field)
            ? FormAnswers.FACT + field
            : field.equals("happened") ? "basis" : "");
  }

  Map<String, Value> changed() {
    return revision().changes();
  }
}
