package org.candour.application.work.log;

import static org.candour.application.PanelFixture.done;
import static org.candour.persistence.TestStore.FILES;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.PanelFixture;
import org.candour.application.SearchScenario;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.files.HeldFile;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.common.command.ChaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.LogCommand;
import org.candour.application.common.command.LogCommand.AddLogEntry;
import org.candour.application.common.command.LogCommand.Kind;
import org.candour.application.common.command.LogCommand.NewToDo;
import org.candour.application.common.command.LogCommand.Readers;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RetentionCommand;
import org.candour.application.common.store.AppointmentRow;
import org.candour.application.common.store.AppointmentRowFixture;
import org.candour.application.records.retention.RetainedRecordId;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.persistence.TestStore;

/** A decided case whose log a test writes and reads. */
record LoggedCase(SearchScenario at) {
  static LoggedCase on(TestStore db) {
    return new LoggedCase(SearchScenario.on(db));
  }

  PanelFixture panel() {
    return at.panel();
  }

  String reference() {
    return at.reference();
  }

  LocalDate today() {
    return LondonTime.dayOf(panel().now());
  }

  LogService service() {
    return new LogService(panel().db().store(), panel().db().cache(), panel()::now, FILES);
  }

  /** Appoints another member of the business unit. */
  PersonId join(String person) {
    panel().appoint(person, "council", "post", Optional.of("manager"));
    return new PersonId(person);
  }

  static AddLogEntry note(String text, Readers readers) {
    return entry(Kind.NOTE, "", text, readers);
  }

  static AddLogEntry entry(Kind kind, String with, String text, Readers readers) {
    return new AddLogEntry(
        kind,
        with,
        Optional.empty(),
        text,
        Optional.of(readers),
        Optional.empty(),
        Optional.empty(),
        false);
  }

  static AddLogEntry withToDo(AddLogEntry entry, String what, String owner, LocalDate due) {
    NewToDo toDo = new NewToDo(what, Optional.of(new PersonId(owner)), due);
    return new AddLogEntry(
        entry.kind(),
        entry.with(),
        entry.day(),
        entry.text(),
        entry.readers(),
        entry.upload(),
        Optional.of(toDo),
        entry.pin());
  }

  static AddLogEntry email(String token, Readers readers) {
    return new AddLogEntry(
        Kind.EMAIL,
        "",
        Optional.empty(),
        "",
        Optional.of(readers),
        Optional.of(token),
        Optional.empty(),
        false);
  }

  Outcome<LogView> run(String person, LogCommand command) {
    return service().execute(panel().user(person), reference(), command, CommandOptions.now());
  }

  /** Adds an entry, and returns it. */
  LogItem add(String person, AddLogEntry entry) {
    return done(run(person, entry)).items().stream()
        .max(Comparator.comparing(item -> item.sequence().orElse(0L)))
        .orElseThrow();
  }

  LogView log(String person) {
    return service().view(panel().user(person), reference()).orElseThrow();
  }

  /** Records that a task was chased in a call of the log, and returns the entry that says so. */
  long chased(LogItem call, Optional<LocalDate> promised) {
    JournalEvent chased =
        new LogEvent.TaskChased("task", true, Optional.empty(), promised, call.sequence());
    return done(panel()
            .casework()
            .waiting()
            .runner()
            .onCase(
                at.manager(),
                reference(),
                new ChaseCommand.RecordCall(List.of("task"), call.with(), Map.of(), promised),
                CommandOptions.now(),
                (context, opened) ->
                    new CaseCommandHandler(context).appendAndReload(opened, List.of(chased)),
                Optional::empty))
        .journal()
        .entries()
        .size();
  }

  Outcome<HeldFile> upload(String name, byte[] content) throws IOException {
    return service()
        .upload(log("manager"), new IncomingFile(name, new ByteArrayInputStream(content)));
  }

  LogItem addEmail(String name, byte[] content) throws IOException {
    return add("manager", email(done(upload(name, content)).token(), Readers.BUSINESS_UNIT));
  }

  /** Returns an email from a detective, with these further headers and its body. */
  static byte[] eml(String rest) {
    return ("From: Sam Okoro <sam@police.example>\nTo: unit@example.org\nSubject: Bail\n"
            + "Date: Mon, 12 Jan 2026 16:20:00 +0000\nMIME-Version: 1.0\n"
            + rest)
        .getBytes(StandardCharsets.UTF_8);
  }

  static byte[] eml(String text, String attachmentName, String attachment) {
    return eml(
        "Content-Type: multipart/mixed; boundary=a\n\n--a\nContent-Type: text/plain\n\n"
            + text
            + "\n--a\nContent-Type: application/octet-stream\nContent-Transfer-Encoding: base64\n"
            + "Content-Disposition: attachment; filename=\""
            + attachmentName
            + "\"\n\n"
            + Base64.getMimeEncoder().encodeToString(attachment.getBytes(StandardCharsets.UTF_8))
            + "\n--a--\n");
  }

  List<FileView> papers(String person) {
    return at.attachments()
        .list(panel().user(person), new AttachmentTarget.InCase(reference()))
        .orElseThrow()
        .files();
  }

  /** Appoints to the business unit, for today only, a person who also has another role. */
  void joinUnitForToday(String person) {
    AppointmentRow row =
        AppointmentRowFixture.of(
            TestStore.id(),
            new PersonId(person),
            "council",
            "post",
            Optional.empty(),
            Optional.of("manager"),
            today(),
            Optional.of(today()));
    panel().db().run(tx -> tx.appointments().appoint(panel().db().here(), row));
  }

  LoggedCase tomorrow() {
    PanelFixture later = new PanelFixture(panel().db(), panel().now().plus(Duration.ofDays(1)));
    return new LoggedCase(new SearchScenario(later, reference(), at.meeting()));
  }

  void retain(RetentionCommand command) {
    done(
        at.casework()
            .retention()
            .execute(
                at.manager(),
                new RetainedRecordId.Case(reference()),
                command,
                CommandOptions.now()));
  }
}
