package org.candour.application.cases.notes.shared;

import java.util.List;
import java.util.Map;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.CaseViewBuilder;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.NoteCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.NoteEvent;

/** Adds shared notes to a case. They are journal entries, which {@link SharedNote#in} reads. */
public record SharedNoteService(CommandRunner runner, QueryRunner queries) {

  public Outcome<CaseView> add(
      TenantUser user, String reference, NoteCommand.AddCaseNote command, CommandOptions options) {
    Value text = new Value.Text(TextInput.strip(command.text().replace("\r\n", "\n")));
    JournalEvent note = new NoteEvent.CaseNoteAdded(Map.of(NoteEvent.CaseNoteAdded.TEXT, text));
    return runner.onCase(
        user,
        reference,
        command,
        options,
        (context, opened) ->
            new CaseViewBuilder(context.request())
                .ofCase(new CaseCommandHandler(context).appendAndReload(opened, List.of(note))),
        () -> new CaseService(runner, queries).view(user, reference));
  }
}
