package org.candour.domain.form;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.NumberInput;
import org.candour.domain.criteria.Value;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;

/**
 * A typed question on a form, or a fact of a case.
 *
 * @param personal whether the answer is stored outside the journal so that it can be lawfully
 *     erased; always true for text
 * @param none the label of an explicit "none"; empty if that is not a valid answer
 * @param open whether a bare yes or no is rejected
 * @param parts the sub-questions for each member of a group; empty for other kinds
 * @param allowsFuture whether a date fact may be in the future
 * @param maxRows the maximum number of group members in one answer
 * @param notBefore the fact whose date must not be later than this one
 * @param means the meaning that the framework declares; {@link #meaning} always has one
 * @param guess what its id suggests, which applies if no meaning is declared
 */
public record Field(
    String id,
    String label,
    Optional<String> hint,
    FieldKind kind,
    List<Option> options,
    boolean personal,
    Optional<String> none,
    boolean open,
    List<GroupSubfield> parts,
    boolean allowsFuture,
    int maxRows,
    Optional<String> notBefore,
    FactRules factRules,
    Optional<Meaning> means,
    QuestionGuess guess) {

  /** The default maximum number of group members in one answer. */
  public static final int DEFAULT_MAX_ROWS = 20;

  /** The highest maximum a framework may set, because a page renders inputs for every member. */
  public static final int HIGHEST_MAX_ROWS = 99;

  public Field {
    options = List.copyOf(options);
    parts = List.copyOf(parts);
    personal =
        personal
            || kind.alwaysPersonal()
            || parts.stream().anyMatch(part -> part.field().personal());
  }

  /** Creates a simple field: not a group, with no "none" answer and no open-question check. */
  public Field(
      String id,
      String label,
      Optional<String> hint,
      FieldKind kind,
      List<Option> options,
      boolean personal) {
    this(id, label, hint, kind, options, personal, Optional.empty(), false, List.of(), false);
  }

  /** Creates a field whose groups have at most {@link #DEFAULT_MAX_ROWS} members. */
  public Field(
      String id,
      String label,
      Optional<String> hint,
      FieldKind kind,
      List<Option> options,
      boolean personal,
      Optional<String> none,
      boolean open,
      List<GroupSubfield> parts,
      boolean allowsFuture) {
    this(
        id,
        label,
        hint,
        kind,
        options,
        personal,
        none,
        open,
        parts,
        allowsFuture,
        DEFAULT_MAX_ROWS,
        Optional.empty(),
        FactRules.NONE,
        Optional.empty(),
        QuestionGuess.of(id, kind));
  }

  /** Creates a field for a personal answer, with no hint or options. */
  public static Field ofPersonal(String id, String label, FieldKind kind) {
    return new Field(id, label, Optional.empty(), kind, List.of(), true);
  }

  /** Returns a copy that allows future dates. */
  public Field allowingFuture() {
    return asFact(true, notBefore, factRules);
  }

  /** Returns a copy with this maximum number of group members. */
  public Field upTo(int members) {
    return with(label, hint, parts, members, means);
  }

  /** Returns a copy with this text appended to the hint. */
  public Field withHint(String text) {
    return with(
        label,
        Optional.of(hint.map(existingHint -> existingHint + " ").orElse("") + text),
        parts,
        maxRows,
        means);
  }

  /** Returns a copy under another id and label, for asking it more than once on a form. */
  public Field renamed(String otherId, String otherLabel) {
    return new Field(
        otherId,
        otherLabel,
        hint,
        kind,
        options,
        personal,
        none,
        open,
        parts,
        allowsFuture,
        maxRows,
        notBefore,
        factRules,
        means,
        guess);
  }

  /** Returns a copy with the settings that only a fact has. */
  public Field asFact(boolean allowsFuture, Optional<String> notBefore, FactRules rules) {
    return new Field(
        id,
        label,
        hint,
        kind,
        options,
        personal,
        none,
        open,
        parts,
        allowsFuture,
        maxRows,
        notBefore,
        rules,
        means,
        guess);
  }

  /** Returns a copy that declares this meaning. */
  public Field meaning(Meaning declared) {
    return with(label, hint, parts, maxRows, Optional.of(declared));
  }

  /** Returns the declared meaning, or else the guessed one. */
  public Meaning meaning() {
    return means.orElse(guess.meaning());
  }

  /** Returns the answers that count as yes: yes itself, or some of a fact's coded answers. */
  public List<Value> yesAnswers() {
    if (kind == FieldKind.YES_NO) {
      return List.of(new Value.YesNo(true));
    }
    List<String> coded = means.isPresent() ? factRules.yesIf() : guess.yesOptions();
    return options.stream()
        .map(Option::id)
        .filter(coded::contains)
        .<Value>map(Value.Choice::new)
        .toList();
  }

  /**
   * Whether it may identify someone without saying whom. In a referral, any line of text may be a
   * name.
   */
  public boolean isAmbiguous() {
    if (kind == FieldKind.GROUP) {
      return !ambiguousParts().isEmpty();
    }
    if (means.isPresent() || guess.harmless()) {
      return false;
    }
    Meaning guessed = meaning();
    return switch (kind) {
      case TEXT, PERSON -> guessed == Meaning.UNKNOWN || guessed == Meaning.NAME;
      case NARRATIVE -> guessed == Meaning.NAME;
      case DAY, MOMENT -> guessed == Meaning.BIRTH || guessed == Meaning.DEATH;
      default -> false;
    };
  }

  /** Returns the parts of a list that may name someone, although nothing suggests that they do. */
  public List<Field> ambiguousParts() {
    if (guess.harmless()) {
      return List.of();
    }
    return parts.stream()
        .map(GroupSubfield::field)
        .filter(part -> part.isAmbiguous() && part.meaning() == Meaning.UNKNOWN)
        .filter(part -> part.guess().inFamily() == Meaning.UNKNOWN)
        .toList();
  }

  /** Rejects a date in the future unless the field allows one. Empty if the value is valid. */
  public Optional<Reason> validateNotInFuture(Value value, Instant now) {
    return allowsFuture
        ? Optional.empty()
        : value
            .moment()
            .map(EventTime::start)
            .or(() -> value.knownDay().map(day -> LondonTime.startOf(day.first())))
            .filter(earliest -> earliest.isAfter(now))
            .map(
                later ->
                    Reason.integrity(
                            id,
                            "“"
                                + label
                                + "” must not be in the future. You entered "
                                + value.displayText()
                                + ".")
                        .withRemedy(
                            meaning() == Meaning.SUBJECT_BIRTH
                                ? "If it is a due date, select “Unborn” on the referral or in their family details."
                                : "Check the date, or leave it blank if you do not know it."));
  }

  /** Validates a value as an answer to this question. Empty if it is valid. */
  public Optional<Reason> validate(Value value) {
    Value opened = value.open();
    if (opened instanceof Value.NotKnown || opened instanceof Value.Erased) {
      return Optional.empty();
    }
    if (opened instanceof Value.Nil) {
      return none.isPresent()
          ? Optional.empty()
          : Optional.of(Reason.input(id, "“" + label + "” cannot be answered with “none”."));
    }
    if (!accepts(opened)) {
      return Optional.of(Reason.input(id, "“" + label + "” " + kind.describeRequirement(options)));
    }
    return opened instanceof Value.Rows rows ? validate(rows) : rejectBareYesOrNo(opened);
  }

  private boolean accepts(Value value) {
    return kind.takes(value)
        && (!(value instanceof Value.Choice choice)
            || options.stream().anyMatch(o -> o.id().equals(choice.option())));
  }

  private Optional<Reason> rejectBareYesOrNo(Value value) {
    return open && value instanceof Value.Text text && OpenQuestion.isBareYesOrNo(text.text())
        ? Optional.of(
            Reason.input(id, "“" + label + "” needs more than a yes or no.")
                .withRemedy("Enter the details."))
        : Optional.empty();
  }

  private Optional<Reason> validate(Value.Rows rows) {
    if (rows.rows().size() > maxRows) {
      return Optional.of(
          Reason.input(id, "“" + label + "” can have no more than " + maxRows + " entries."));
    }
    return IntStream.range(0, rows.rows().size())
        .boxed()
        .flatMap(number -> validate(number + 1, rows.rows().get(number)).stream())
        .findFirst();
  }

  private Optional<Reason> validate(int number, Map<String, Value> row) {
    Optional<String> unknown =
        row.keySet().stream().filter(this::isUnknownPart).sorted().findFirst();
    return unknown
        .map(part -> entryError(number, "“" + part + "” is not a question on this form."))
        .or(() -> parts.stream().flatMap(part -> validate(number, part, row).stream()).findFirst());
  }

  private boolean isUnknownPart(String part) {
    if (part.equals(Chronology.WHO_SEEN) && Chronology.asksWhoSeen(this)) {
      return false;
    }
    return Chronology.acceptedParts(this).stream()
        .noneMatch(known -> known.field().id().equals(part));
  }

  private Optional<Reason> validate(int number, GroupSubfield part, Map<String, Value> row) {
    Value value = row.get(part.field().id());
    if (value == null || isBlank(value)) {
      return part.needed()
          ? Optional.of(
              entryError(number, "“" + part.field().label() + "” has no answer.")
                  .withRemedy("Enter an answer, or say that it is not known."))
          : Optional.empty();
    }
    return part.field()
        .validate(value)
        .map(
            reason ->
                reason
                    .remedy()
                    .map(entryError(number, reason.message())::withRemedy)
                    .orElse(entryError(number, reason.message())));
  }

  private Reason entryError(int number, String message) {
    return Reason.input(id, "“" + label + "”, entry " + number + ": " + message);
  }

  /** Returns whether the value is blank text or has no rows. */
  static boolean isBlank(Value value) {
    return (value.open() instanceof Value.Text text && text.text().isBlank())
        || (value.open() instanceof Value.Rows rows && rows.rows().isEmpty());
  }

  /** Returns an option's label, or the id if there is no such option. */
  public String labelOf(String option) {
    return Option.labelOf(options, option);
  }

  /** Formats a value for display, using this field's labels for choices and for "none". */
  public String displayText(Value value) {
    Value opened = value.open();
    if (opened instanceof Value.Choice choice) {
      return labelOf(choice.option());
    }
    if (opened instanceof Value.Nil) {
      return none.orElse(opened.displayText());
    }
    if (opened instanceof Value.Rows rows) {
      return kind == FieldKind.CHRONOLOGY ? Chronology.summary(rows) : displayText(rows);
    }
    return value.displayText();
  }

  private String displayText(Value.Rows rows) {
    return IntStream.range(0, rows.rows().size())
        .mapToObj(number -> (number + 1) + ". " + displayText(rows.rows().get(number)))
        .collect(
            Collectors.joining(
                " ", "", total(rows).map(sum -> " Total: " + sum.displayText() + ".").orElse("")));
  }

  /** Sums a group that has one amount of money in each of several entries, if all are known. */
  public Optional<Value.Money> total(Value answer) {
    List<Field> amounts =
        parts.stream().map(GroupSubfield::field).filter(p -> p.kind() == FieldKind.MONEY).toList();
    if (amounts.size() != 1 || !(answer instanceof Value.Rows rows) || rows.rows().size() < 2) {
      return Optional.empty();
    }
    long pence = 0;
    for (Map<String, Value> row : rows.rows()) {
      if (!(row.get(amounts.get(0).id()) instanceof Value.Money money)) {
        return Optional.empty();
      }
      pence += money.pence();
    }
    return Optional.of(new Value.Money(pence));
  }

  /** Like {@link FieldKind#read}, but a number may have the unit that this question asks for. */
  public Optional<Value> read(String text) {
    return kind.read(
        kind == FieldKind.NUMBER
            ? NumberInput.withoutUnit(text, label + " " + hint.orElse(""))
            : text);
  }

  /** Formats a value with a line for each row. A chronology is otherwise only counted. */
  public String fullText(Value value) {
    return value.open() instanceof Value.Rows table
        ? table.rows().stream().map(this::displayText).collect(Collectors.joining("\n"))
        : displayText(value);
  }

  /** Formats one member of a group for display. */
  public String displayText(Map<String, Value> row) {
    return parts.stream()
        .map(GroupSubfield::field)
        .flatMap(
            part ->
                Optional.ofNullable(row.get(part.id()))
                    .map(value -> part.label() + ": " + part.displayText(value))
                    .stream())
        .collect(Collectors.joining("; ", "", "."));
  }

  /** Returns a copy with another label. */
  public Field withLabel(String other) {
    return with(other, hint, parts, maxRows, means);
  }

  /** Returns a copy that does not display addresses, if it is a list of the family. */
  public Field withoutAddresses() {
    List<GroupSubfield> rest =
        parts.stream().filter(part -> part.field().meaningInFamily() != Meaning.ADDRESS).toList();
    return meaning() == Meaning.FAMILY ? with(label, hint, rest, maxRows, means) : this;
  }

  /** Returns its meaning as a part of a list of the family. */
  public Meaning meaningInFamily() {
    return means.orElse(guess.inFamily());
  }

  private Field with(
      String label,
      Optional<String> hint,
      List<GroupSubfield> parts,
      int maxRows,
      Optional<Meaning> means) {
    return new Field(
        id,
        label,
        hint,
        kind,
        options,
        personal,
        none,
        open,
        parts,
        allowsFuture,
        maxRows,
        notBefore,
        factRules,
        means,
        guess);
  }
}
