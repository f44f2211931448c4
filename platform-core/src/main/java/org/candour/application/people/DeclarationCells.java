package org.candour.application.people;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.imports.ImportColumn;
import org.candour.application.common.imports.ImportOption;
import org.candour.application.common.imports.ImportRow;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.framework.Framework;
import org.candour.engine.text.FrameworkNames;

/**
 * Reads the answers to the questions that a policy asks before an appointment, each from its own
 * column.
 */
final class DeclarationCells {
  private static final String PREFIX = "asks-";
  private static final List<ImportOption> YES_OR_NO =
      List.of(new ImportOption("yes", "Yes"), new ImportOption("no", "No"));

  private DeclarationCells() {}

  static ImportColumn column(Field question) {
    return new ImportColumn(
        PREFIX + question.id(),
        question.label(),
        false,
        List.of(ImportColumn.normaliseValue(question.id())),
        false,
        question.kind() == FieldKind.YES_NO
            ? YES_OR_NO
            : question.options().stream()
                .map(option -> new ImportOption(option.id(), option.label()))
                .toList());
  }

  /** Returns the answers that a role needs. As on the invitation form, every one is required. */
  static Map<String, Value> read(ImportRow row, Framework framework, Holding role) {
    Map<String, Value> answers = new HashMap<>();
    Set<String> required = framework.requiredDeclarations(role);
    for (Field question : framework.appointmentQuestions().values()) {
      if (required.contains(question.id())) {
        answer(row, question)
            .ifPresentOrElse(
                value -> answers.put(question.id(), value),
                () ->
                    row.reject(
                        PREFIX + question.id(),
                        "“"
                            + FrameworkNames.holding(framework, role)
                            + "” needs an answer to “"
                            + question.label()
                            + "”. Give it in a column with that heading, or invite this person separately."));
      }
    }
    return answers;
  }

  private static Optional<Value> answer(ImportRow row, Field question) {
    ImportColumn column = column(question);
    if (column.values().isEmpty()) {
      return Optional.of(row.line(column.id()))
          .filter(text -> !text.isEmpty())
          .map(Value.Text::new);
    }
    return row.value(column.id())
        .map(
            id ->
                question.kind() == FieldKind.YES_NO
                    ? new Value.YesNo(id.equals("yes"))
                    : new Value.Choice(id));
  }
}
