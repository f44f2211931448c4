package org.candour.web.cases.log;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.TextStyle;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.notes.shared.SharedNote;
import org.candour.application.common.command.LogCommand;
import org.candour.application.work.log.LogItem;
import org.candour.application.work.log.LogView;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.text.FormattedEntry;
import org.candour.engine.validation.KnownEntry;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.CorrectableEntry;
import org.candour.web.cases.DueLabel;
import org.candour.web.cases.HistoryItem;
import org.candour.web.common.Urls;

/**
 * View model of one entry on the Log tab. What it does not have is empty.
 *
 * @param place the sequence number of its entry
 * @param note the id of a private note
 * @param tag marks an entry that is not for the business unit alone
 * @param pin what the reader may do: {@code pin} or {@code unpin}
 */
public record LogLine(
    String place,
    String note,
    When when,
    String heading,
    String tag,
    String text,
    String promise,
    String byline,
    String changeHref,
    String pin,
    List<Email> email,
    List<ToDo> toDo) {
  /** A day, as "Fri" above "15 Jan". */
  public record When(String weekday, String date) {
    static When of(LocalDate day, LocalDate today) {
      return new When(
          day.equals(today)
              ? "Today"
              : day.getDayOfWeek().getDisplayName(TextStyle.SHORT, Locale.UK),
          DateTimeFormatter.ofPattern(
                  day.getYear() == today.getYear() ? "d MMM" : "d MMM yyyy", Locale.UK)
              .format(day));
    }
  }

  /**
   * A saved email.
   *
   * @param inPapers the ids of the attachments that the case's papers already hold
   */
  public record Email(
      String subject,
      String from,
      String to,
      String cc,
      String sent,
      String text,
      List<File> attachments,
      List<String> inPapers,
      List<File> original) {}

  /** A file, whose URL is empty unless it can be opened. */
  public record File(String id, String name, String size, String href) {}

  /**
   * A to-do.
   *
   * @param place the sequence number of the entry that set it; empty if it is private
   * @param tag has text only once the to-do is done or overdue
   * @param changeHref the form that changes its person and date; empty if the reader cannot
   */
  public record ToDo(
      String place,
      String what,
      String detail,
      DueLabel tag,
      boolean canClose,
      String changeHref) {}

  static LogLine of(LogView log, LogItem item, LocalDate today) {
    CaseView view = log.view();
    String pin = item.pinned() ? "unpin" : "pin";
    return new LogLine(
        item.sequence().map(String::valueOf).orElse(""),
        item.note(),
        When.of(item.day(), today),
        heading(item) + (item.pinned() ? ", pinned as “Where we are”" : ""),
        switch (item.readers()) {
          case BUSINESS_UNIT -> "";
          case WHOLE_CASE -> "Shared";
          case ONLY_ME -> "Only me";
        },
        item.text(),
        item.promised().map(day -> promise(day, today)).orElse(""),
        item.author() + corrections(item) + " · " + label(item.readers()),
        item.entry()
            .map(
                entry ->
                    SharedNote.canAdd(view) && new CorrectableEntry(view, entry).mayBeCorrected()
                        ? HistoryItem.url(view, entry.sequence(), "correct")
                        : "")
            .orElseGet(() -> CaseHeader.url(view) + "/notes?note=" + Urls.encode(item.note())),
        log.canManage() && item.entry().isPresent() && !item.isLeftOverToDo() ? pin : "",
        item.email().map(email -> email(view, item.with(), email)).stream().toList(),
        item.toDo().map(toDo -> toDo(log, toDo, today)).stream().toList());
  }

  /** Contact with a relative is recorded and changed on the family's own pages. */
  static LogLine ofFamilyContact(CaseView view, KnownEntry known, LocalDate today) {
    FormattedEntry entry = view.formatter().of(known.entry());
    return new LogLine(
        Long.toString(known.sequence()),
        "",
        When.of(known.happened().day(), today),
        entry.title(),
        "",
        Stream.concat(
                entry.sentences().stream(),
                entry.answers().stream().map(answer -> answer.label() + ": " + answer.answer()))
            .collect(Collectors.joining("\n")),
        "",
        PersonNames.nameOf(view.names(), known.entry().metadata().by().person())
            + " · Those who handle family contact",
        CaseHeader.url(view) + "/contacts",
        "",
        List.of(),
        List.of());
  }

  /** A reminder is sent from the task's own page, and cannot be changed. */
  static LogLine ofReminder(CaseView view, KnownEntry known, LocalDate today) {
    FormattedEntry entry = view.formatter().of(known.entry());
    return new LogLine(
        Long.toString(known.sequence()),
        "",
        When.of(known.happened().day(), today),
        entry.title(),
        "",
        known.event() instanceof LogEvent.TaskChased chased
            ? stepOf(chased, view).map(step -> "It was about “" + step + "”.").orElse("")
            : String.join(" ", entry.sentences()),
        "",
        PersonNames.nameOf(view.names(), known.entry().metadata().by().person()),
        "",
        "",
        List.of(),
        List.of());
  }

  /** Names the step of a task, whose code starts with its review and step. */
  private static Optional<String> stepOf(LogEvent.TaskChased chased, CaseView view) {
    String[] code = chased.task().split("/", 3);
    return code.length < 3
        ? Optional.empty()
        : view.assessment().stepDefinition(code[0], code[1]).map(Step::taskName);
  }

  static String label(LogCommand.Readers readers) {
    return switch (readers) {
      case BUSINESS_UNIT -> "Business unit only";
      case WHOLE_CASE -> "Everyone who reads the whole case";
      case ONLY_ME -> "Only me";
    };
  }

  /** Returns the part of a byline that says who corrected the entry; empty if no one has. */
  static String corrections(LogItem item) {
    return item.corrections().stream()
        .map(made -> " · Corrected by " + made.by() + " on " + LondonTime.format(made.at()))
        .collect(Collectors.joining());
  }

  static String heading(LogItem item) {
    return switch (item.kind()) {
      case CALL -> "Call with " + item.with();
      case EMAIL ->
          item.email().isPresent()
              ? "Email from " + withoutAddress(item.with())
              : "Email with " + item.with();
      case NOTE -> item.isLeftOverToDo() ? "To-do from a withdrawn entry" : "Note";
    };
  }

  private static String promise(LocalDate day, LocalDate today) {
    String pattern = day.getYear() == today.getYear() ? "d MMMM" : "d MMMM yyyy";
    return "Promised for " + DateTimeFormatter.ofPattern(pattern, Locale.UK).format(day) + ".";
  }

  private static String withoutAddress(String sender) {
    int address = sender.indexOf(" <");
    return address > 0 ? sender.substring(0, address).replace("\"", "") : sender;
  }

  private static Email email(CaseView view, String from, LogItem.Email email) {
    return new Email(
        email.subject().isEmpty() ? "No subject" : email.subject(),
        from,
        email.to(),
        email.cc(),
        email.sent().map(EventTime::displayText).orElse(""),
        email.text(),
        email.attachments().stream().map(file -> file(view, file)).toList(),
        email.inPapers(),
        email.original().map(file -> file(view, file)).stream().toList());
  }

  private static File file(CaseView view, FileView file) {
    String href = LogPage.url(view) + Urls.of("files", file.id());
    return switch (file.state()) {
      case OPENS -> new File(file.id(), file.name(), file.size(), href);
      case BEING_CHECKED -> new File(file.id(), file.name(), "being checked for viruses", "");
      case HARMFUL -> new File(file.id(), file.name(), "contains a virus", "");
      case ERASED -> new File(file.id(), "File", "erased", "");
    };
  }

  private static ToDo toDo(LogView log, LogItem.ToDo toDo, LocalDate today) {
    DueLabel due = DueLabel.of(LondonTime.endOf(toDo.dueOn()), LondonTime.startOf(today));
    DueLabel open = due.isLate() ? due : DueLabel.plain("");
    String owner =
        toDo.stranded() && !toDo.done()
            ? "Anyone in the business unit, because " + toDo.ownerName() + " can no longer do it"
            : toDo.ownerName();
    return new ToDo(
        toDo.sequence().map(String::valueOf).orElse(""),
        toDo.what(),
        owner + " · Due " + When.of(toDo.dueOn(), today).date(),
        toDo.done() ? DueLabel.done("Done") : open,
        !toDo.done()
            && (toDo.sequence().isPresent() ? log.canManage() : !log.view().caller().closed()),
        toDo.sequence()
            .filter(place -> !toDo.done() && log.canManage())
            .map(place -> ToDoForm.url(log.view(), place))
            .orElse(""));
  }
}
