package org.candour.application.cases;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.CaseReferences;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.rule.Reason;

/**
 * Refuses an answer that lists a case which its author cannot open. The engine sees one case at a
 * time, so it can check only the form of the references.
 */
final class ListedCaseCheck implements CaseListener {
  @Override
  public void onAppend(CommandContext context, CaseUpdate update) {
    if (update.appended().stream()
        .flatMap(entry -> entry.event().answers().values().stream())
        .noneMatch(Value.Text.class::isInstance)) {
      return;
    }
    Set<String> questions =
        update.after().reviews().stream()
            .flatMap(review -> review.type().questions())
            .filter(field -> field.kind() == FieldKind.CASES)
            .map(Field::id)
            .collect(Collectors.toSet());
    List<Reason> reasons = new ArrayList<>();
    for (JournalEntry entry : update.appended()) {
      for (String question : questions) {
        if (entry.event().answers().get(question) instanceof Value.Text text) {
          CaseReferences.in(text.text()).stream()
              .filter(reference -> !isOpenCase(context.request(), reference))
              .forEach(reference -> reasons.add(notFound(question, reference)));
        }
      }
    }
    RollbackException.refuseIfAny(reasons);
  }

  private static boolean isOpenCase(RequestContext request, String reference) {
    return request
        .open(reference)
        .filter(opened -> opened.assessment().matter().isEmpty())
        .isPresent();
  }

  private static Reason notFound(String question, String reference) {
    return Reason.input(question, "There is no case " + reference + " that you have access to.")
        .withRemedy("Check the reference.");
  }
}
