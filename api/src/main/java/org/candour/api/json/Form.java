package org.candour.api.json;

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
import java.util.function.Function;
import java.util.stream.StreamSupport;
import org.candour.form.FieldKind;
import org.candour.form.Typed;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;
import org.candour.time.On;
import org.candour.time.When;

/**
 * A JSON request body, read field by field.
 *
 * <p>Validation errors are collected so that one response reports them all; a field that is never
 * read counts as an error. An invalid field yields a placeholder, so call {@link #done} before
 * using any value.
 */
public final class Form {
  /** Default maximum length of a long text field, in characters. */
  public static final int LONGEST = FieldKind.LONGEST_NARRATIVE;

  private static final int LONGEST_ID = 200;
  private static final int MOST_TEXTS = 100;

  private final ObjectNode sent;
  private final String path;
  private final Map<String, Reason> faults;
  private final Set<String> asked = new LinkedHashSet<>();

  private Form(ObjectNode sent, String path, Map<String, Reason> faults) {
    this.sent = sent;
    this.path = path;
    this.faults = faults;
  }

  public static Form of(ObjectNode sent) {
    return new Form(sent, "", new LinkedHashMap<>());
  }

  /** Reads a required ID or other short string. */
  public String text(String name) {
    return required(name, text(name, LONGEST_ID), "");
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
    return text(name, LONGEST_ID);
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
    return required(name, text(name, LONGEST), "");
  }

  public Optional<String> optionalNarrative(String name) {
    return text(name, LONGEST);
  }

  /** Reads a required date. */
  public LocalDate day(String name) {
    return required(name, optionalDay(name), LocalDate.EPOCH);
  }

  public Optional<LocalDate> optionalDay(String name) {
    Optional<String> said = text(name, LONGEST_ID);
    Optional<LocalDate> day = said.flatMap(JsonTimes::day);
    if (said.isPresent() && day.isEmpty()) {
      fault(name, JsonTimes.wrongWith(said.get(), "day"), "Send a day such as 2026-01-14.");
    }
    return day;
  }

  /** Reads a required date or instant. */
  public When when(String name) {
    return required(name, optionalWhen(name), new On(LocalDate.EPOCH));
  }

  /** Reads an optional date or instant. */
  public Optional<When> optionalWhen(String name) {
    Optional<String> said = text(name, LONGEST_ID);
    Optional<When> when = said.flatMap(JsonTimes::read);
    if (said.isPresent() && when.isEmpty()) {
      fault(name, JsonTimes.wrongWith(said.get(), "date or time"), JsonTimes.ASKED);
    }
    return when;
  }

  /** Reads an optional journal sequence number, starting at 1. */
  public Optional<Long> optionalPlace(String name) {
    return read(name).flatMap(node -> place(name, node));
  }

  /** Reads a required journal sequence number, starting at 1. */
  public long place(String name) {
    return required(name, optionalPlace(name), 0L);
  }

  private Optional<Long> place(String name, JsonNode node) {
    if (node.isIntegralNumber() && node.canConvertToLong() && node.longValue() > 0) {
      return Optional.of(node.longValue());
    }
    fault(name, "must be a whole number from 1.", "Send the place of an entry, such as 7.");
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
      fault(name, "must be a whole number from 1.", "Send a number such as 2.");
    }
    return number;
  }

  /** Reads a boolean, defaulting to false. */
  public boolean yes(String name) {
    Optional<JsonNode> sent = read(name);
    if (sent.isPresent() && !sent.get().isBoolean()) {
      fault(name, "must be true or false.", "Send true or false, without quotation marks.");
    }
    return sent.map(JsonNode::booleanValue).orElse(false);
  }

  /** Reads a required code and returns its mapped value. */
  public <T> T oneOf(String name, Map<String, T> known, T standIn) {
    return required(name, optionalOneOf(name, known), standIn);
  }

  /** Reads an optional code and returns its mapped value. */
  public <T> Optional<T> optionalOneOf(String name, Map<String, T> known) {
    Optional<String> said = text(name, LONGEST_ID);
    Optional<T> meant = said.map(known::get);
    if (said.isPresent() && meant.isEmpty()) {
      fault(name, "cannot be “" + said.get() + "”.", Remedy.of(said.get(), known.keySet()));
    }
    return meant;
  }

  /** Reads a bounded list of distinct short strings. Returns an empty set if it is omitted. */
  public Set<String> texts(String name) {
    Set<String> texts = new LinkedHashSet<>();
    for (JsonNode node : list(name)) {
      if (texts.size() == MOST_TEXTS) {
        fault(name, "holds too many.", "Send at most " + MOST_TEXTS + ".");
      } else if (!node.isTextual() || node.textValue().isBlank()) {
        fault(name, "must hold texts only.", "Send a list such as [\"one\", \"two\"].");
      } else if (node.textValue().length() > LONGEST_ID) {
        fault(name, "holds one that is too long.", atMost(LONGEST_ID));
      } else if (!texts.add(node.textValue())) {
        fault(name, "names “" + node.textValue() + "” twice.", "Name each once.");
      }
    }
    return texts;
  }

  /** Reads a list of objects with the given function. Returns an empty list if it is omitted. */
  public <T> List<T> forms(String name, Function<Form, T> reading) {
    List<T> read = new ArrayList<>();
    for (JsonNode node : list(name)) {
      if (node instanceof ObjectNode object) {
        Form form = new Form(object, path + name + "[" + read.size() + "].", faults);
        read.add(reading.apply(form));
        form.unknown();
      } else {
        fault(name, "must hold objects only.", "Send a list of objects.");
      }
    }
    return read;
  }

  /** Reads an object of raw answers by ID. Returns an empty map if it is omitted. */
  public Map<String, JsonNode> map(String name) {
    Optional<JsonNode> there = read(name);
    if (there.isPresent() && !there.get().isObject()) {
      fault(name, "must be an object.", "Send an object such as {\"id\": \"answer\"}.");
      return Map.of();
    }
    Map<String, JsonNode> map = new LinkedHashMap<>();
    there.ifPresent(node -> node.properties().forEach(e -> map.put(e.getKey(), e.getValue())));
    return map;
  }

  /** Reads a required value of any JSON type. */
  public JsonNode answer(String name) {
    return required(name, read(name), sent);
  }

  /**
   * Records a validation error, keeping only the first for each field. Throws as soon as {@link
   * BadInput#MOST} errors have been recorded.
   */
  public void fault(String name, String says, String remedy) {
    String field = path + name;
    faults.computeIfAbsent(field, f -> Reason.input(f, "“" + f + "” " + says).toMend(remedy));
    if (faults.size() == BadInput.MOST) {
      throw bad();
    }
  }

  private BadInput bad() {
    return new BadInput(List.copyOf(faults.values()));
  }

  /**
   * Suppresses errors for unread fields. Used when the request type is unknown, so the other fields
   * cannot be validated.
   */
  public void anythingGoes() {
    sent.fieldNames().forEachRemaining(asked::add);
  }

  /** Finishes reading, and throws if any field was invalid or unknown. */
  public void done() {
    unknown();
    if (!faults.isEmpty()) {
      throw bad();
    }
  }

  private void unknown() {
    for (String name : (Iterable<String>) sent::fieldNames) {
      if (!asked.contains(name)) {
        fault(name, "is not known here.", Remedy.of(name, asked));
      }
    }
  }

  private Iterable<JsonNode> list(String name) {
    Optional<JsonNode> there = read(name);
    if (there.isPresent() && !there.get().isArray()) {
      fault(name, "must be a list.", "Put it in square brackets.");
      return List.of();
    }
    return there
        .<Iterable<JsonNode>>map(n -> StreamSupport.stream(n.spliterator(), false).toList())
        .orElse(List.of());
  }

  private Optional<String> text(String name, int longest) {
    Optional<JsonNode> there = read(name);
    if (there.isPresent() && !there.get().isTextual()) {
      fault(name, "must be text.", "Put it in quotation marks.");
    }
    Optional<String> text =
        there.filter(JsonNode::isTextual).map(JsonNode::textValue).filter(t -> !t.isBlank());
    if (text.isPresent() && Typed.length(text.get()) > longest) {
      fault(name, "is too long.", atMost(longest));
    }
    return text;
  }

  private static String atMost(int longest) {
    return "Use at most " + longest + " characters.";
  }

  private Optional<JsonNode> read(String name) {
    asked.add(name);
    return Optional.ofNullable(sent.get(name)).filter(node -> !node.isNull());
  }

  private <T> T required(String name, Optional<T> value, T standIn) {
    if (value.isEmpty()) {
      fault(name, "is missing.", "Send “" + path + name + "”.");
    }
    return value.orElse(standIn);
  }
}
