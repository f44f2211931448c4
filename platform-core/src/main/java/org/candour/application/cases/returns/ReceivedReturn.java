package org.candour.application.cases.returns;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileView;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.UploadedReturn;
import org.candour.engine.family.SeenSubjects;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * A return that has been sent, as one user may read it.
 *
 * @param answers the questions that were answered or should have been, in the framework's order
 */
public record ReceivedReturn(
    CaseView view, AgencyReturn of, KnownEntry entry, List<Answer> answers, List<FileView> files) {

  public ReceivedReturn {
    answers = List.copyOf(answers);
    files = List.copyOf(files);
  }

  /**
   * A question and its answer.
   *
   * @param value empty if it was not answered, or is restricted and the user may not read it
   */
  public record Answer(
      Field field, Optional<Value> value, boolean restricted, SeenSubjects subjects) {
    public String label() {
      return field.label() + (restricted ? RestrictedContent.LABEL : "");
    }

    public String text() {
      return value
          .map(field::displayText)
          .orElse(
              restricted ? "The agency has restricted this answer." : UploadedReturn.NOT_ANSWERED);
    }

    /** Returns the entries of a chronology, earliest first; none for any other answer. */
    public List<Map<String, Value>> events() {
      return field.kind() == FieldKind.CHRONOLOGY
              && value.map(Value::open).orElse(null) instanceof Value.Rows rows
          ? Chronology.sorted(rows.rows()).rows()
          : List.of();
    }

    /** Returns a chronology as text, with a column for each of its parts. */
    public Passage.Table table() {
      List<Field> columns = field.parts().stream().map(GroupSubfield::field).toList();
      return new Passage.Table(
          label(),
          columns.stream().map(Field::label).toList(),
          events().stream()
              .map(subjects::worded)
              .map(
                  event ->
                      columns.stream()
                          .map(
                              column ->
                                  Optional.ofNullable(event.get(column.id()))
                                      .map(column::displayText)
                                      .orElse(""))
                          .toList())
              .toList());
    }
  }

  /**
   * Reads a return; empty if it has not been sent.
   *
   * @param files the case's files that the user may see
   */
  public static Optional<ReceivedReturn> of(CaseView view, AgencyReturn of, List<FileView> files) {
    Journal journal = Journal.of(view.history());
    Set<Long> attached =
        attachments(of, journal).map(KnownEntry::sequence).collect(Collectors.toSet());
    return of.submission(journal)
        .map(
            entry ->
                new ReceivedReturn(
                    view,
                    of,
                    entry,
                    answers(view, of, entry),
                    files.stream()
                        .filter(file -> attached.contains(file.sequence()))
                        .sorted(Comparator.comparingLong(FileView::sequence))
                        .toList()));
  }

  /** Reads a return that its step no longer counts, with the files that it had when it was sent. */
  static ReceivedReturn earlier(
      CaseView view, AgencyReturn of, KnownEntry entry, List<FileView> files) {
    Set<Long> attached =
        attachments(of, Journal.of(view.history()))
            .filter(
                known ->
                    !known
                        .entry()
                        .metadata()
                        .recorded()
                        .isAfter(entry.entry().metadata().recorded()))
            .map(KnownEntry::sequence)
            .collect(Collectors.toSet());
    return new ReceivedReturn(
        view,
        of,
        entry,
        answers(view, of, entry),
        files.stream().filter(file -> attached.contains(file.sequence())).toList());
  }

  /** A reply's files are stored with the return, but belong to the reply. */
  private static Stream<KnownEntry> attachments(AgencyReturn of, Journal journal) {
    Set<Long> ofReplies = AgencyQuestion.replyFilesIn(journal);
    return of.entries(journal)
        .filter(known -> known.event().answers().containsKey(AttachedFile.NAME))
        .filter(known -> !ofReplies.contains(known.sequence()));
  }

  /**
   * Whether a file was added after the day of the return, whose sender and date are not its own.
   */
  public boolean isAddedLater(FileView file) {
    return file.origin().isEmpty()
        && LondonTime.dayOf(file.attached())
            .isAfter(LondonTime.dayOf(entry.entry().metadata().recorded()));
  }

  private static List<Answer> answers(CaseView view, AgencyReturn of, KnownEntry entry) {
    RestrictedContent restricted = RestrictedContent.in(view.history());
    boolean partlyHidden = view.redacted().contains(entry.sequence());
    List<Field> unanswered =
        partlyHidden || upload(view, entry).isEmpty()
            ? List.of()
            : UploadedReturn.unanswered((ProgressEvent.StepDone) entry.event(), of.duty());
    Map<String, Field> fields = new LinkedHashMap<>();
    of.duty()
        .questions()
        .forEach(question -> fields.putIfAbsent(question.field().id(), question.field()));
    // The reason for a departure, and questions that a later version of the policy dropped
    view.formatter().fields(entry.entry()).forEach(field -> fields.putIfAbsent(field.id(), field));
    SeenSubjects subjects = view.seenSubjects();
    return fields.values().stream()
        .map(
            field ->
                new Answer(
                    field,
                    Optional.ofNullable(entry.event().answers().get(field.id())),
                    restricted.covers(entry.sequence(), field.id()),
                    subjects))
        .filter(
            answer ->
                answer.value().isPresent()
                    || (answer.restricted() ? partlyHidden : unanswered.contains(answer.field())))
        .toList();
  }

  private static Optional<ReturnEvent.ReturnUploaded> upload(CaseView view, KnownEntry entry) {
    return UploadedReturn.of((ProgressEvent.StepDone) entry.event(), Journal.of(view.history()));
  }

  public String agencyName() {
    return FrameworkNames.agency(view.framework(), of.agency());
  }

  /** Returns the type of return that the agency chose; empty if the policy lists none. */
  public String response() {
    String chosen = of.duty().answers().isEmpty() ? "" : of.response(Journal.of(view.history()));
    return isUnconfirmed() ? chosen + " (unconfirmed)" : chosen;
  }

  public boolean hasFoundInformation() {
    return of.hasFoundInformation(Journal.of(view.history()));
  }

  public boolean isUnconfirmed() {
    return of.isUnconfirmed(Journal.of(view.history()));
  }

  /** Whether the policy keeps the whole return from the user. */
  public boolean isWithheld() {
    return view.redacted().contains(entry.sequence())
        && of.step().byAgency().getOrDefault(of.agency(), "").isEmpty();
  }

  /** Counts the entries of its chronologies that the user may read. */
  public int eventCount() {
    return answers.stream().mapToInt(answer -> answer.events().size()).sum();
  }

  /**
   * Counts the files that the user may see, without their earlier versions. It needs no stored
   * file.
   */
  public int fileCount() {
    return FileView.current(attachments(of, Journal.of(view.history()))).size();
  }

  /** Names who sent it or, if that is not known, who recorded it. */
  public String author() {
    return sender().orElse(isReported() ? "Recorded by " + recorder() : recorder());
  }

  private Optional<String> sender() {
    return upload(view, entry).flatMap(upload -> upload.text(ReturnEvent.ReturnUploaded.SENDER));
  }

  private String recorder() {
    return PersonNames.nameOf(view.names(), entry.entry().metadata().by().person());
  }

  private boolean isReported() {
    return entry.entry().metadata().basis() == EntryBasis.REPORT;
  }

  /** Says who sent it and when. */
  public String provenance() {
    String name = recorder();
    String day = LondonTime.format(entry.happened().day());
    Optional<String> sender = sender();
    if (sender.isPresent()) {
      return "Sent by " + sender.get() + " on " + day + " and uploaded by " + name + ".";
    }
    return isReported()
        ? "Received on " + day + " and recorded by " + name + "."
        : "Sent by " + name + " on " + day + ".";
  }

  /** Returns a copy to download, which leaves out whatever is restricted. */
  public GeneratedPaper paper() {
    ReceivedReturn shareable = of(view.withoutRestricted(), of, files).orElseThrow();
    List<Passage> passages = new ArrayList<>(List.of(new Passage.Words(provenance())));
    if (!response().isEmpty()) {
      passages.add(new Passage.Words(response()));
    }
    shareable
        .answers()
        .forEach(
            answer ->
                passages.addAll(
                    answer.events().isEmpty()
                        ? AnswerPassages.of(answer.label(), answer.text())
                        : List.of(answer.table())));
    RestrictedWords restricted = RestrictedContent.in(view.history()).words();
    shareable
        .files()
        .forEach(
            file ->
                passages.add(new Passage.Answer("Attached", restricted.withholdFrom(file.name()))));
    return new GeneratedPaper(
        "Return from " + agencyName() + ", " + view.reference(), "OFFICIAL-SENSITIVE", passages);
  }
}
