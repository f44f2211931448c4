package org.candour.application.cases.returns;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReturnCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.imports.ImportPreview;
import org.candour.application.common.imports.ImportResult;
import org.candour.application.common.imports.ImportService;
import org.candour.application.common.imports.TableImport;
import org.candour.document.read.table.TableFile;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;

/** Imports entries into the chronology of a draft return. */
record ChronologyImport(ReturnService returns, TenantUser user, ReturnView view, Field field)
    implements TableImport {
  private static final int MAX_ATTEMPTS = 4;

  static Optional<TableImport> of(ReturnService returns, TenantUser user, ReturnView view) {
    return view.askedQuestions().stream()
        .map(PathwayQuestion::field)
        .filter(field -> field.kind() == FieldKind.CHRONOLOGY)
        .findFirst()
        .map(field -> new ChronologyImport(returns, user, view, field));
  }

  @Override
  public ImportPreview<?> preview(TableFile file, ImportChoices choices) {
    return imports().preview(file, target(view), choices);
  }

  /** Starts again from the current entries if a colleague saves at the same time. */
  @Override
  public Outcome<ImportResult> confirm(TableFile file, ImportChoices choices) {
    Optional<ReturnView> current = Optional.of(view);
    for (int attempt = 1; current.isPresent(); attempt++) {
      ChronologyTarget target = target(current.get());
      ImportPreview<ChronologyTarget.Entry> preview = imports().preview(file, target, choices);
      if (!preview.canSave()) {
        return new Outcome.Done<>(ImportResult.unsaved(preview));
      }
      Outcome<ReturnLocator> outcome =
          save(current.get(), target.with(preview.parsedRows(), choices.options()));
      if (outcome instanceof Outcome.Done<ReturnLocator>) {
        imports().remember(preview);
        return new Outcome.Done<>(new ImportResult(preview, true, List.of()));
      }
      if (outcome instanceof Outcome.Refused<ReturnLocator> refused) {
        return new Outcome.Refused<>(refused.reasons());
      }
      if (outcome instanceof Outcome.Changed<ReturnLocator> && attempt == MAX_ATTEMPTS) {
        return new Outcome.Refused<>(
            List.of(
                Reason.input(
                        "file", "A colleague is changing this chronology, so nothing was imported.")
                    .withRemedy("Try again.")));
      }
      current =
          outcome instanceof Outcome.Changed<ReturnLocator>
              ? returns.view(user, view.locator())
              : Optional.empty();
    }
    return new Outcome.NotFound<>("return");
  }

  private Outcome<ReturnLocator> save(ReturnView current, Value.Rows entries) {
    ReturnLocator at = current.locator();
    return returns.execute(
        user,
        at.reference(),
        new ReturnCommand.SaveReturn(
            at.review(), at.step(), at.agency(), Map.of(field.id(), entries), current.seen()),
        CommandOptions.now());
  }

  private ChronologyTarget target(ReturnView current) {
    return new ChronologyTarget(
        field,
        current.answers().get(field.id()) instanceof Value.Rows rows ? rows.rows() : List.of(),
        LondonTime.dayOf(returns.queries().now()),
        current.inCase().seenSubjects());
  }

  private ImportService imports() {
    return new ImportService(returns.queries(), user, "chronology/" + view.locator().agency());
  }
}
