package org.candour.form;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.criteria.Value;
import org.candour.rule.Reason;
import org.candour.time.Civil;
import org.candour.time.When;

/**
 * A typed question on a form, or a fact of a case.
 *
 * @param personal whether the answer is stored outside the journal so that it can be lawfully
 *     erased; always true for text
 * @param none the label of an explicit "none"; empty if that is not a valid answer
 * @param open whether a bare yes or no is rejected
 * @param parts the sub-questions for each member of a group; empty for other kinds
 * @param ahead whether a date fact may be in the future
 * @param most the maximum number of group members in one answer
 * @param notBefore the fact whose date must not be later than this one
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
    List<Part> parts,
    boolean ahead,
    int most,
    Optional<String> notBefore) {
  /** The default maximum number of group members in one answer. */
  public static final int MOST = 20;

  /** The highest maximum a framework may set, because a page renders inputs for every member. */
  public static final int MOST_EVER = 99;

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

  /** Creates a field whose groups have at most {@link #MOST} members. */
  public Field(
      String id,
      String label,
      Optional<String> hint,
      FieldKind kind,
      List<Option> options,
      boolean personal,
      Optional<String> none,
      boolean open,
      List<Part> parts,
      boolean ahead) {
    this(
        id, label, hint, kind, options, personal, none, open, parts, ahead, MOST, Optional.empty());
  }

  /** Returns a copy that allows future dates. */
  public Field lyingAhead() {
    return new Field(
        id, label, hint, kind, options, personal, none, open, parts, true, most, notBefore);
  }

  /** Returns a copy with this maximum number of group members. */
  public Field upTo(int members) {
    return new Field(
        id, label, hint, kind, options, personal, none, open, parts, ahead, members, notBefore);
  }

  /** Returns a copy with this text appended to the hint. */
  public Field hinting(String words) {
    return new Field(
        id,
        label,
        Optional.of(hint.map(its -> its + " ").orElse("") + words),
        kind,
        options,
        personal,
        none,
        open,
        parts,
        ahead,
        most,
        notBefore);
  }

  /** Returns a copy whose date must not be before that of another fact. */
  public Field notBefore(String fact) {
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
        ahead,
        most,
        Optional.of(fact));
  }

  /** Rejects a date in the future unless the field allows one. Empty if the value is valid. */
  public Optional<Reason> stillToCome(Value value, Instant now) {
    return ahead
        ? Optional.empty()
        : value
            .moment()
            .map(When::start)
            .or(() -> value.knownDay().map(day -> Civil.startOf(day.first())))
            .filter(earliest -> earliest.isAfter(now))
            .map(
                later ->
                    Reason.integrity(
                            id,
                            "“"
                                + label
                                + "” cannot lie in the future. You gave "
                                + value.words()
                                + ".")
                        .toMend("Check the date. Leave it out while it is not known."));
  }

  /** Validates a value as an answer to this question. Empty if it is valid. */
  public Optional<Reason> wrongWith(Value value) {
    Value said = value.open();
    if (said instanceof Value.NotKnown || said instanceof Value.Erased) {
      return Optional.empty();
    }
    if (said instanceof Value.Nil) {
      return none.isPresent()
          ? Optional.empty()
          : Optional.of(Reason.input(id, "“" + label + "” is not answered with “none”."));
    }
    if (!fits(said)) {
      return Optional.of(Reason.input(id, "“" + label + "” " + kind.asks(options)));
    }
    return said instanceof Value.Rows rows ? wrongWith(rows) : barely(said);
  }

  private boolean fits(Value said) {
    return kind.takes(said)
        && (!(said instanceof Value.Choice choice)
            || options.stream().anyMatch(o -> o.id().equals(choice.option())));
  }

  private Optional<Reason> barely(Value said) {
    return open && said instanceof Value.Text text && OpenQuestion.bare(text.text())
        ? Optional.of(
            Reason.input(id, "“" + label + "” takes more than yes or no.")
                .toMend("Say what you know, in words."))
        : Optional.empty();
  }

  private Optional<Reason> wrongWith(Value.Rows rows) {
    if (rows.rows().size() > most) {
      return Optional.of(Reason.input(id, "“" + label + "” takes at most " + most + " entries."));
    }
    return IntStream.range(0, rows.rows().size())
        .boxed()
        .flatMap(number -> wrongWith(number + 1, rows.rows().get(number)).stream())
        .findFirst();
  }

  private Optional<Reason> wrongWith(int number, Map<String, Value> row) {
    Optional<String> unknown = row.keySet().stream().filter(this::unasked).sorted().findFirst();
    return unknown
        .map(part -> wrong(number, "“" + part + "” is not asked."))
        .or(
            () ->
                parts.stream().flatMap(part -> wrongWith(number, part, row).stream()).findFirst());
  }

  private boolean unasked(String part) {
    return parts.stream().noneMatch(its -> its.field().id().equals(part));
  }

  private Optional<Reason> wrongWith(int number, Part part, Map<String, Value> row) {
    Value value = row.get(part.field().id());
    if (value == null || blank(value)) {
      return part.needed()
          ? Optional.of(
              wrong(number, "“" + part.field().label() + "” has no answer.")
                  .toMend("Answer it, or say that it is not known."))
          : Optional.empty();
    }
    return part.field()
        .wrongWith(value)
        .map(
            its ->
                its.remedy()
                    .map(wrong(number, its.says())::toMend)
                    .orElse(wrong(number, its.says())));
  }

  private Reason wrong(int number, String says) {
    return Reason.input(id, "“" + label + "”, entry " + number + ": " + says);
  }

  /** Returns whether the value is blank text or has no rows. */
  static boolean blank(Value value) {
    return (value.open() instanceof Value.Text text && text.text().isBlank())
        || (value.open() instanceof Value.Rows rows && rows.rows().isEmpty());
  }

  /** Returns an option's label, or the id if there is no such option. */
  public String labelOf(String option) {
    return options.stream()
        .filter(o -> o.id().equals(option))
        .map(Option::label)
        .findFirst()
        .orElse(option);
  }

  /** Formats a value for display, using this field's labels for choices and for "none". */
  public String words(Value value) {
    Value said = value.open();
    if (said instanceof Value.Choice choice) {
      return labelOf(choice.option());
    }
    if (said instanceof Value.Nil) {
      return none.orElse(said.words());
    }
    return said instanceof Value.Rows rows
        ? kind == FieldKind.CHRONOLOGY ? Chronology.words(rows) : words(rows)
        : value.words();
  }

  private String words(Value.Rows rows) {
    return IntStream.range(0, rows.rows().size())
        .mapToObj(number -> (number + 1) + ". " + words(rows.rows().get(number)))
        .collect(Collectors.joining(" "));
  }

  /** Formats one member of a group for display. */
  public String words(Map<String, Value> row) {
    return parts.stream()
        .map(Part::field)
        .flatMap(
            part ->
                Optional.ofNullable(row.get(part.id()))
                    .map(value -> part.label() + ": " + part.words(value))
                    .stream())
        .collect(Collectors.joining("; ", "", "."));
  }
}
