package org.candour.web.meetings;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.candour.body.Mode;
import org.candour.casework.Casework;
import org.candour.casework.command.Terms;
import org.candour.casework.request.Caller;
import org.candour.engine.meetings.JoiningLink;
import org.candour.journal.Basis;
import org.candour.rule.Reason;
import org.candour.time.When;
import org.candour.web.form.Dated;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Question.Parts;
import org.candour.web.form.Question.Pick;
import org.candour.web.form.Submitted;

/** The form that schedules a meeting of a body. */
record CallForm(Submitted said, Caller caller) {
  private static final String STARTS = "starts";

  static Submitted beginning(String body) {
    MultivaluedMap<String, String> form = new MultivaluedHashMap<>();
    form.putSingle("body", body);
    return new Submitted(form);
  }

  /** Returns the warnings about the meeting's date. */
  ProposedDay proposed(Casework casework) {
    Optional<When> when = Dated.read(STARTS, said).when();
    return ProposedDay.of(
        when, when.map(w -> casework.meetings().proposed(caller.who(), w.day())).orElse(List.of()));
  }

  CallPage page(List<FieldError> wrong, ProposedDay proposed) {
    return new CallPage(
        caller.framework().bodies().values().stream()
            .map(c -> c.body())
            .map(b -> new Pick(b.id(), b.name(), said.is("body", b.id())))
            .toList(),
        FieldError.with("body", wrong),
        Parts.of(STARTS, said),
        FieldError.with(STARTS, wrong),
        proposed,
        said.is("mode", "remote"),
        link(),
        FieldError.with(ComingPanel.LINK, wrong),
        UUID.randomUUID().toString(),
        ErrorSummary.of(wrong));
  }

  List<FieldError> wrong() {
    List<FieldError> wrong = new ArrayList<>();
    if (caller.framework().body(body()).isEmpty()) {
      wrong.add(FieldError.input("body", "Choose who meets"));
    }
    wrong.addAll(wrongWithStart(said));
    wrong.addAll(wrongWithMode(said));
    if (!link().isEmpty() && !JoiningLink.isOne(link())) {
      wrong.add(FieldError.input(ComingPanel.LINK, JoiningLink.ASKS));
    }
    return wrong;
  }

  /** Returns the URL for joining online; empty if there is none yet. */
  String link() {
    return said.text(ComingPanel.LINK);
  }

  /** Validates the start time. */
  static List<FieldError> wrongWithStart(Submitted said) {
    Dated starts = Dated.read(STARTS, said);
    return starts
        .wrong()
        .map(w -> List.of(FieldError.input(STARTS, "The start of the meeting " + w)))
        .orElseGet(
            () ->
                starts.when().isEmpty()
                    ? List.of(FieldError.input(STARTS, "Enter when the meeting starts"))
                    : List.of());
  }

  /** Validates the meeting mode. */
  static List<FieldError> wrongWithMode(Submitted said) {
    return Set.of("", "room", "remote").contains(said.text("mode"))
        ? List.of()
        : List.of(FieldError.input("mode", "Choose whether it is in a room or remote"));
  }

  static FieldError wrong(Reason reason) {
    return FieldError.of(
        reason, reason.field().filter("startsAt"::equals).map(f -> STARTS).orElse(""));
  }

  String body() {
    return said.text("body");
  }

  When startsAt() {
    return Dated.read(STARTS, said).when().orElseThrow();
  }

  Mode mode() {
    return said.is("mode", "remote") ? Mode.REMOTE : Mode.IN_ROOM;
  }

  Terms terms() {
    return new Terms(Basis.ACT, Optional.empty(), Optional.empty(), Optional.empty(), said.key());
  }
}
