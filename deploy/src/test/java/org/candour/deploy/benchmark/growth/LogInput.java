package org.candour.deploy.benchmark.growth;

import static org.candour.deploy.benchmark.growth.Row.prepared;
import static org.candour.deploy.benchmark.growth.Row.read;
import static org.candour.deploy.benchmark.growth.Row.write;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.candour.deploy.benchmark.growth.Row.Kind;

/**
 * A case whose log has many calls and notes.
 *
 * @param entries the word that begins each entry, oldest first
 */
record LogInput(Case aCase, User colleague, List<String> entries) {
  private static final int ON_A_PAGE = 15;

  static Scenario<LogInput> scenario() {
    return Scenario.of(
        30,
        "entries",
        LogInput::generate,
        List.of(
            read("case page", in -> in.aCase.page("").holds(in.aCase.name(), in.entries.get(0))),
            read("case, API", in -> in.aCase.get("").holds(in.aCase.name())),
            read("history page", LogInput::showHistory),
            read("journal, API", in -> in.aCase.get("/journal").holdsWords(in.entries)),
            read("log, page", in -> in.aCase.page("/log").holdsAtLeast(ON_A_PAGE, in.entries)),
            read("log, API", in -> in.aCase.get("/log").holdsAtLeast(ON_A_PAGE, in.entries)),
            prepared(
                "log a note, page", Kind.WRITE, in -> in.aCase.page("/log"), LogInput::logNote),
            write("log a call with a to-do, API", LogInput::logCall),
            write("log a saved email, API", LogInput::logEmail),
            prepared(
                "change the lead, API",
                Kind.WRITE,
                in -> in.aCase.get("/lead").at("/lead/person"),
                LogInput::changeLead)));
  }

  /** The first entry is pinned, and one in three is shared with the whole case. */
  private static LogInput generate(Partnership partnership, int size) {
    Words words = partnership.words();
    LogInput input =
        new LogInput(
            Referral.of(partnership).start(), partnership.addColleague(), words.unique(size));
    for (int number = 0; number < size; number++) {
      String kind =
          number % 3 == 2
              ? "'note', 'readers': 'whole-case'"
              : "'call', 'with': 'The duty officer', 'pin': " + (number == 0);
      input.aCase.post(
          "/log",
          "{'kind': %s, 'text': '%s'}".formatted(kind, words.about(input.entries.get(number))));
    }
    return input;
  }

  private Words words() {
    return aCase.partnership().words();
  }

  /** The history names each entry, but does not quote it. */
  private void showHistory() {
    aCase.page("/history").holds("Added to the log").html().expectFirst("#entry-" + entries.size());
  }

  private void logNote(Answer form) {
    String word = words().unique();
    aCase
        .partnership()
        .unit()
        .submit(form, "note-text", words().about(word), "kind", "note")
        .holds(word);
  }

  private void logCall() {
    String word = words().unique();
    aCase
        .post(
            "/log",
            "{'kind': 'call', 'with': 'The duty officer', 'text': '%s', 'toDo': {'what': 'Ring again', 'due': '%s'}}"
                .formatted(words().about(word), aCase.partnership().day(7)))
        .holds(word);
  }

  private void logEmail() {
    String word = words().unique();
    String email =
        "From: duty@example.org\r\nDate: %s\r\nSubject: %s\r\n\r\n%s\r\n"
            .formatted(
                DateTimeFormatter.RFC_1123_DATE_TIME.format(
                    aCase.partnership().host().now().atOffset(ZoneOffset.UTC)),
                word,
                words().prose(10));
    String upload =
        aCase
            .partnership()
            .unit()
            .upload(aCase.path("/log/emails?name=Message.eml"), email)
            .at("/upload");
    aCase.post("/log", "{'kind': 'email', 'upload': '%s'}".formatted(upload)).holds(word);
  }

  private void changeLead(String lead) {
    String next = lead.equals(colleague.id()) ? aCase.partnership().unit().id() : colleague.id();
    aCase
        .post("/lead", "{'person': '%s', 'replaces': '%s'}".formatted(next, lead))
        .holds("\"lead\":{\"person\":\"" + next);
  }
}
