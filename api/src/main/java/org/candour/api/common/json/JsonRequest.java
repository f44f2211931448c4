package org.candour.api.common.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.TextInput;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.OnDate;

/**
 * A JSON request body, read field by field.
 *
 * <p>Validation errors are collected so that one response reports them all; a field that is never
 * read counts as an error. An invalid field yields a placeholder, so call {@link #validate} before
 * using any value.
 */
public final class JsonRequest {
  /** Default maximum length of a long text field, in characters. */
  public static final int MAX_NARRATIVE_LENGTH = FieldKind.LONGEST_NARRATIVE;

  private static final int MAX_ID_LENGTH = 200;

  private final ObjectNode sent;
  private final String path;
  private final Map<String, Reason> errors;
  private final Set<String> readFields = new LinkedHashSet<>();

  private JsonRequest(ObjectNode sent, String path, Map<String, Reason> errors) {
    this.sent = sent;
    this.path = path;
    this.errors = errors;
  }

  public static JsonRequest of(ObjectNode sent) {
    return new JsonRequest(sent, "", new LinkedHashMap<>());
  }

  /** Reads a required ID or other short string. */
  public String text(String name) {
    return required(name, text(name, MAX_ID_LENGTH), "");
  }

  /** Reads a required string of at most {@code longest} characters. */
  public String longText(String name, int longest) {
    return required(name, text(name, longest), "");
  }

  /** Reads an optional string of at most {@code longest} characters. */
  public Optional<String> optionalLongText(String name, int longest) {
    return text(name, longest);
  }

  /** Reads an optional ID or other short string. */
  public Optional<String> optionalText(String name) {
    return text(name, MAX_ID_LENGTH);
  }

  /** Reads a required person ID. */
  public PersonId person(String name) {
    Optional<String> id = text(name, PersonId.LONGEST);
    return new PersonId(required(name, id.filter(i -> i.length() <= PersonId.LONGEST), "nobody"));
  }

  public Optional<PersonId> optionalPerson(String name) {
    return text(name, PersonId.LONGEST)
        .filter(id -> id.length() <= PersonId.LONGEST)
        .flatMap(PersonId::of);
  }

  /** Reads a required narrative. */
  public String narrative(String name) {
    return required(name, optionalNarrative(name), "");
  }

  public Optional<String> optionalNarrative(String name) {
    return text(name, MAX_NARRATIVE_LENGTH, TextInput::multiline);
  }

  /** Reads a report's text, in which tabs may separate the cells of a table. */
  public Optional<String> optionalReportText(String name) {
    return text(name, MAX_NARRATIVE_LENGTH, TextInput::tabulated);
  }

  /** Whether {@code format} says that the report text is Markdown. */
  public boolean declaresMarkdown() {
    return optionalOneOf("format", new TreeMap<>(Map.of("plain", false, "markdown", true)))
        .orElse(false);
  }

  /** Reads a required date. */
  public LocalDate day(String name) {
    return required(name, optionalDay(name), LocalDate.EPOCH);
  }

  public Optional<LocalDate> optionalDay(String name) {
    Optional<String> raw = text(name, MAX_ID_LENGTH);
    Optional<LocalDate> day = raw.flatMap(JsonTimes::day);
    if (raw.isPresent() && day.isEmpty()) {
      addError(name, JsonTimes.errorMessage(raw.get(), "day"), "Send a date such as 2026-01-14.");
    }
    return day;
  }

  /** Reads a required date or instant. */
  public EventTime when(String name) {
    return required(name, optionalWhen(name), new OnDate(LocalDate.EPOCH));
  }

  /** Reads an optional date or instant. */
  public Optional<EventTime> optionalWhen(String name) {
    Optional<String> raw = text(name, MAX_ID_LENGTH);
    Optional<EventTime> when = raw.flatMap(JsonTimes::read);
    if (raw.isPresent() && when.isEmpty()) {
      addError(name, JsonTimes.errorMessage(raw.get(), "date or time"), JsonTimes.FORMAT_HINT);
    }
    return when;
  }

  /** Reads an optional journal sequence number, starting at 1. */
  public Optional<Long> optionalSequenceNumber(String name) {
    return read(name).flatMap(node -> sequenceNumber(name, node));
  }

  /** Reads a required journal sequence number, starting at 1. */
  public long sequenceNumber(String name) {
    return required(name, optionalSequenceNumber(name), 0L);
  }

  private Optional<Long> sequenceNumber(String name, JsonNode node) {
    if (node.isIntegralNumber() && node.canConvertToLong() && node.longValue() > 0) {
      return Optional.of(node.longValue());
    }
    addError(
        name, "must be a whole number, 1 or more.", "Send the “place” of an entry, such as 7.");
    return Optional.empty();
  }

  /** Reads a required positive integer. */
  public int number(String name) {
    return required(name, optionalNumber(name), 0);
  }

  /** A small whole number from 1 that may be left out. */
  public Optional<Integer> optionalNumber(String name) {
    Optional<JsonNode> sent = read(name);
    Optional<Integer> number =
        sent.filter(n -> n.isIntegralNumber() && n.canConvertToInt() && n.intValue() > 0)
            .map(JsonNode::intValue);
    if (sent.isPresent() && number.isEmpty()) {
      addError(name, "must be a whole number, 1 or more.", "Send a number such as 2.");
    }
    return number;
  }

  /** Reads a boolean, defaulting to false. */
  public boolean flag(String name) {
    return optionalFlag(name).orElse(false);
  }

  public Optional<Boolean> optionalFlag(String name) {
    Optional<JsonNode> sent = read(name);
    if (sent.isPresent() && !sent.get().isBoolean()) {
      addError(name, "must be true or false.", "Send true or false, without quotation marks.");
    }
    return sent.map(JsonNode::booleanValue);
  }

  /** Reads a required code and returns its mapped value. */
  public <T> T oneOf(String name, Map<String, T> known, T placeholder) {
    return required(name, optionalOneOf(name, known), placeholder);
  }

  /** Reads an optional code and returns its mapped value. */
  public <T> Optional<T> optionalOneOf(String name, Map<String, T> known) {
    Optional<String> code = text(name, MAX_ID_LENGTH);
    Optional<T> meant = code.map(known::get);
    if (code.isPresent() && meant.isEmpty()) {
      addError(
          name, "cannot be “" + code.get() + "”.", UnknownNameHint.of(code.get(), known.keySet()));
    }
    return meant;
  }

  /** Reads a bounded list of distinct short strings. Returns an empty set if it is omitted. */
  public Set<String> texts(String name) {
    return texts(name, MAX_ID_LENGTH);
  }

  /** Like {@link #texts(String)}, for strings that may be longer than an id. */
  public Set<String> texts(String name, int maxLength) {
    Set<String> texts = new LinkedHashSet<>();
    for (JsonNode node : list(name, ListLimits.STRINGS)) {
      if (!node.isTextual() || node.textValue().isBlank()) {
        addError(name, "must contain only strings.", "Send a list such as [\"one\", \"two\"].");
      } else if (node.textValue().length() > maxLength) {
        addError(name, "contains a string that is too long.", atMost(maxLength));
      } else if (!texts.add(node.textValue())) {
        addError(name, "contains “" + node.textValue() + "” twice.", "Remove the duplicate.");
      }
    }
    return texts;
  }

  /** Like {@link #texts(String)}, but tells an omitted list from an empty one. */
  public Optional<Set<String>> optionalTexts(String name) {
    return read(name).map(present -> texts(name));
  }

  /** Reads a list of objects with the given function. Returns an empty list if it is omitted. */
  public <T> List<T> objects(String name, Function<JsonRequest, T> reading) {
    List<T> read = new ArrayList<>();
    for (JsonNode node : list(name, ListLimits.ofObjects(name))) {
      if (node instanceof ObjectNode object) {
        JsonRequest json = new JsonRequest(object, path + name + "[" + read.size() + "].", errors);
        read.add(reading.apply(json));
        json.reportUnknownFields();
      } else {
        addError(name, "must contain only objects.", "Send a list of objects.");
      }
    }
    return read;
  }

  /** Reads a list of objects whose absence means something other than an empty list. */
  public <T> Optional<List<T>> optionalObjects(String name, Function<JsonRequest, T> reading) {
    return read(name).map(list -> objects(name, reading));
  }

  /** Reads an optional object with the given function. */
  public <T> Optional<T> optionalObject(String name, Function<JsonRequest, T> reader) {
    Optional<JsonNode> field = read(name);
    if (field.isEmpty()) {
      return Optional.empty();
    }
    if (!(field.get() instanceof ObjectNode object)) {
      addError(name, "must be an object.", "Put its fields in curly brackets.");
      return Optional.empty();
    }
    JsonRequest json = new JsonRequest(object, path + name + ".", errors);
    T value = reader.apply(json);
    json.reportUnknownFields();
    return Optional.of(value);
  }

  /** Reads an object of raw answers by ID. Returns an empty map if it is omitted. */
  public Map<String, JsonNode> map(String name) {
    Optional<JsonNode> field = read(name);
    if (field.isPresent() && !field.get().isObject()) {
      addError(name, "must be an object.", "Send an object such as {\"id\": \"answer\"}.");
      return Map.of();
    }
    Map<String, JsonNode> map = new LinkedHashMap<>();
    field
        .filter(node -> fits(name, node, ListLimits.MEMBERS))
        .ifPresent(node -> node.properties().forEach(e -> map.put(e.getKey(), e.getValue())));
    return map;
  }

  /** Reads a required value of any JSON type. */
  public JsonNode answer(String name) {
    return required(name, read(name), sent);
  }

  /**
   * Records a validation error, keeping only the first for each field. Throws as soon as {@link
   * InvalidRequestException#MAX_ERRORS} errors have been recorded.
   */
  public void addError(String name, String message, String remedy) {
    String field = path + name;
    errors.computeIfAbsent(
        field, f -> Reason.input(f, "“" + f + "” " + message).withRemedy(remedy));
    if (errors.size() == InvalidRequestException.MAX_ERRORS) {
      throw toException();
    }
  }

  private InvalidRequestException toException() {
    return new InvalidRequestException(List.copyOf(errors.values()));
  }

  /**
   * Reads {@code do} and returns the parser of the command that it names. If it names none, this
   * throws at once, because the other fields cannot be validated.
   */
  public <T> T command(Map<String, T> parsers) {
    text("do");
    return optionalOneOf("do", new TreeMap<>(parsers)).orElseThrow(this::toException);
  }

  /** Finishes reading, and throws if any field was invalid or unknown. */
  public void validate() {
    reportUnknownFields();
    if (!errors.isEmpty()) {
      throw toException();
    }
  }

  private void reportUnknownFields() {
    for (String name : (Iterable<String>) sent::fieldNames) {
      if (!readFields.contains(name)) {
        addError(name, "is not a recognised field.", UnknownNameHint.of(name, readFields));
      }
    }
  }

  private Iterable<JsonNode> list(String name, int most) {
    Optional<JsonNode> field = read(name);
    if (field.isPresent() && !field.get().isArray()) {
      addError(name, "must be a list.", "Put it in square brackets.");
      return List.of();
    }
    return field.filter(list -> fits(name, list, most)).stream()
        .flatMap(JsonNode::valueStream)
        .toList();
  }

  private boolean fits(String name, JsonNode items, int most) {
    if (items.size() > most) {
      addError(name, "has too many items.", "Send at most " + most + ".");
    }
    return items.size() <= most;
  }

  /** Reads an optional string exactly as sent, such as the source of a policy. */
  public Optional<String> optionalVerbatim(String name, int longest) {
    return text(name, longest, UnaryOperator.identity());
  }

  /** Reads a required string exactly as sent. */
  public String verbatim(String name, int longest) {
    return required(name, optionalVerbatim(name, longest), "");
  }

  private Optional<String> text(String name, int longest) {
    return text(name, longest, TextInput::normalise);
  }

  private Optional<String> text(String name, int longest, UnaryOperator<String> normaliser) {
    Optional<JsonNode> field = read(name);
    if (field.isPresent() && !field.get().isTextual()) {
      addError(name, "must be text.", "Put it in quotation marks.");
    }
    Optional<String> text =
        field
            .filter(JsonNode::isTextual)
            .map(JsonNode::textValue)
            .map(normaliser)
            .filter(t -> !t.isBlank());
    if (text.isPresent() && TextInput.length(text.get()) > longest) {
      addError(name, "is too long.", atMost(longest));
    }
    return text;
  }

  private static String atMost(int longest) {
    return "Use at most " + longest + " characters.";
  }

  private Optional<JsonNode> read(String name) {
    readFields.add(name);
    return Optional.ofNullable(sent.get(name));
  }

  private <T> T required(String name, Optional<T> value, T placeholder) {
    if (value.isEmpty()) {
      addError(name, "is missing.", "Send “" + path + name + "”.");
    }
    return value.orElse(placeholder);
  }
}
