package org.candour.application.cases.notes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.util.List;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.notes.shared.SharedNote;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.NoteCommand;
import org.candour.application.common.command.Outcome;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.NoteEvent;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A shared case note")
class SharedNoteServiceTest {

  private static Outcome<CaseView> add(DecidedCase on, String person, String text) {
    return on.at()
        .casework()
        .sharedNotes()
        .add(
            on.at().user(person),
            on.reference(),
            new NoteCommand.AddCaseNote(text),
            CommandOptions.now());
  }

  private static List<String> notes(DecidedCase on, String person) {
    return SharedNote.in(on.at().view(person, on.reference())).stream()
        .map(SharedNote::text)
        .toList();
  }

  @Test
  void is_for_full_readers_and_not_for_an_agency_that_was_only_asked(TestStore db) {
    DecidedCase on = DecidedCase.on(db);
    done(add(on, "manager", "The coroner rang."));
    done(add(on, "nurse", "Records are secured."));

    assertThat(notes(on, "director")).containsExactly("Records are secured.", "The coroner rang.");
    assertThat(notes(on, "officer")).isEmpty();
    assertThat(add(on, "officer", "Mine.")).isInstanceOf(Outcome.Refused.class);
  }

  @Test
  void needs_text_and_can_be_corrected_and_withdrawn(TestStore db) {
    DecidedCase on = DecidedCase.on(db);
    assertThat(add(on, "manager", " ")).isInstanceOf(Outcome.Refused.class);
    long sequence = SharedNote.in(done(add(on, "nurse", "Monday."))).get(0).entry().sequence();

    on.at()
        .onCase(
            "nurse",
            on.reference(),
            new CorrectionCommand.Correct(
                sequence, NoteEvent.CaseNoteAdded.TEXT, new Value.Text("Tuesday.")));
    assertThat(notes(on, "manager")).containsExactly("Tuesday.");

    on.at().onCase("manager", on.reference(), Commands.withdraw(sequence));
    assertThat(notes(on, "manager")).isEmpty();
  }
}
