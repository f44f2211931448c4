package org.candour.application.assurance.learning;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.LearningCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.imports.ImportPreview;
import org.candour.application.common.imports.ImportResult;
import org.candour.application.common.imports.ImportService;
import org.candour.application.common.imports.TableImport;
import org.candour.document.read.table.TableFile;
import org.candour.engine.learning.Course;

/** Imports the participants of a course from a file. */
record ParticipantImport(
    LearningService learning,
    TenantUser user,
    String reference,
    String review,
    ParticipantTarget target)
    implements TableImport {
  @Override
  public ImportPreview<Course.Participant> preview(TableFile file, ImportChoices choices) {
    return imports().preview(ParticipantTarget.withManagerHeading(file), target, choices);
  }

  @Override
  public Outcome<ImportResult> confirm(TableFile file, ImportChoices choices) {
    ImportPreview<Course.Participant> preview = preview(file, choices);
    if (!preview.canSave()) {
      return new Outcome.Done<>(ImportResult.unsaved(preview));
    }
    String list =
        Stream.concat(
                Stream.of(preview.headings()),
                preview.taken().stream().map(ImportPreview.Taken::cells))
            .map(cells -> String.join("\t", cells))
            .collect(Collectors.joining("\n"));
    Outcome<CaseLearning> outcome =
        learning.execute(
            user,
            reference,
            new LearningCommand.AddParticipants(review, list),
            CommandOptions.now());
    if (outcome instanceof Outcome.Done<CaseLearning>) {
      imports().remember(preview);
      return new Outcome.Done<>(new ImportResult(preview, true, List.of()));
    }
    return outcome instanceof Outcome.Refused<CaseLearning> refused
        ? new Outcome.Refused<>(refused.reasons())
        : new Outcome.NotFound<>("course");
  }

  private ImportService imports() {
    return new ImportService(learning.queries(), user, "participants");
  }
}
