package org.candour.config.form;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.candour.config.form.FormField.Branch;
import org.candour.config.form.FormField.Kind;

/**
 * The form fields of a policy section, derived from the published schema alone. An if/then/else
 * chain on the presence of keys becomes a single choice of variant.
 *
 * @param ruled whether the section can carry a rule
 * @param needsRule whether a rule is required
 */
record FormFieldFactory(List<FormField> all, boolean ruled, boolean needsRule) {
  /** The schema definition of a step's inline time limit, which has its own form. */
  static final String LIMIT = "limit keys";

  private static final String RULE = "rule keys";
  private static final Map<String, FormFieldFactory> CACHE = new ConcurrentHashMap<>();

  FormFieldFactory {
    all = List.copyOf(all);
  }

  /** Returns the fields for the named schema definition, cached. */
  static FormFieldFactory of(String part) {
    return CACHE.computeIfAbsent(
        part, name -> new SchemaWalker(SchemaNavigator.published()).fieldsOf(name));
  }

  /** Returns the document keys that the fields can set, across all variants. */
  static Set<String> keys(List<FormField> formFields) {
    Set<String> keys = new LinkedHashSet<>();
    for (FormField field : formFields) {
      if (field.kind() == Kind.WHICH) {
        field.branches().forEach(branch -> keys.addAll(keys(branch.blanks())));
      } else {
        keys.add(field.key());
      }
    }
    return keys;
  }

  private record SchemaWalker(SchemaNavigator navigator, Set<String> needed, Set<String> seen) {
    SchemaWalker(SchemaNavigator navigator) {
      this(navigator, new HashSet<>(), new HashSet<>());
    }

    FormFieldFactory fieldsOf(String part) {
      Map<String, FormField> blanks = new LinkedHashMap<>();
      read(navigator.definition(part), "", blanks);
      return new FormFieldFactory(
          blanks.values().stream().map(DueDateVariants::expand).toList(),
          seen.contains(RULE),
          needed.contains("rule"));
    }

    private void read(Map<?, ?> schema, String prefix, Map<String, FormField> into) {
      needed.addAll(SchemaNavigator.texts(schema, "required"));
      SchemaNavigator.keys(schema, "properties")
          .ifPresent(
              keys ->
                  keys.forEach(
                      (key, takes) -> {
                        if (takes instanceof Map<?, ?> property
                            && property.containsKey("description")) {
                          into.putIfAbsent((String) key, field((String) key, property, prefix));
                        }
                      }));
      Optional<String> ref = SchemaNavigator.ref(schema);
      ref.ifPresent(seen::add);
      ref.filter(name -> !name.equals(RULE))
          .ifPresent(name -> read(navigator.definition(name), prefix, into));
      SchemaNavigator.items(schema, "allOf").forEach(subschema -> read(subschema, prefix, into));
      if (schema.containsKey("if")) {
        chain(schema, prefix, into);
      }
    }

    /**
     * Converts an if/then/else. Variants that no single key distinguishes are shown together, and
     * validation reports any invalid combination.
     */
    private void chain(Map<?, ?> schema, String prefix, Map<String, FormField> into) {
      Optional<String> first = discriminatorKey(schema);
      if (schema.containsKey("x-flat")) { // The schema asks for one flat list of fields.
        Set<String> before = Set.copyOf(needed);
        Stream.of("then", "else")
            .flatMap(key -> SchemaNavigator.keys(schema, key).stream())
            .forEach(subschema -> read(subschema, prefix, into));
        into.replaceAll(
            (key, formField) -> before.contains(key) ? formField : formField.withRequired(false));
        return;
      }
      if (first.isEmpty()) {
        Set<String> before = Set.copyOf(needed);
        SchemaNavigator.keys(schema, "then")
            .filter(then -> !SchemaNavigator.ref(then).equals(Optional.of(LIMIT)))
            .ifPresent(then -> read(then, prefix, into));
        SchemaNavigator.keys(schema, "else").ifPresent(other -> read(other, prefix, into));
        if (SchemaNavigator.keys(schema, "if").stream()
            .anyMatch(test -> test.containsKey("properties"))) {
          into.replaceAll(
              (key, formField) -> before.contains(key) ? formField : formField.withRequired(false));
        }
        return;
      }
      List<Branch> branches = new ArrayList<>();
      Map<?, ?> here = schema;
      while (here.containsKey("if") && discriminatorKey(here).isPresent()) {
        String key = discriminatorKey(here).get();
        if (branches.stream().noneMatch(branch -> branch.key().equals(key))) {
          branch(key, SchemaNavigator.keys(here, "then").orElseThrow(), prefix)
              .ifPresent(branches::add);
        }
        here = resolveRef(SchemaNavigator.keys(here, "else").orElse(Map.of()));
        if (here.containsKey("properties") || here.containsKey("allOf")) {
          break;
        }
      }
      branch("", here, prefix).ifPresent(branches::add);
      if (branches.size() < 2) { // With a single variant there is no choice to offer.
        branches.stream()
            .flatMap(branch -> branch.blanks().stream())
            .forEach(formField -> into.putIfAbsent(formField.key(), formField));
        return;
      }
      String label = SchemaNavigator.text(schema, "x-asks").orElse("What type is it?");
      String name = name(prefix, "which-" + first.get());
      into.put(
          name,
          new FormField(
              name,
              first.get(),
              Kind.WHICH,
              label,
              "",
              branches.get(branches.size() - 1).blanks().stream().anyMatch(FormField::needed),
              branches.stream().flatMap(b -> b.blanks().stream()).anyMatch(FormField::first),
              List.of(),
              List.of(),
              commonFirst(branches)));
    }

    private static List<FormField> keyFirst(String key, List<FormField> blanks) {
      return blanks.stream()
          .sorted(
              (formField, other) ->
                  Boolean.compare(other.key().equals(key), formField.key().equals(key)))
          .toList();
    }

    /** Moves the default variant to the front, because it is the most common. */
    private static List<Branch> commonFirst(List<Branch> branches) {
      List<Branch> all = new ArrayList<>(branches);
      all.add(0, all.remove(all.size() - 1));
      return all;
    }

    private Map<?, ?> resolveRef(Map<?, ?> schema) {
      return schema.size() == 1 && schema.containsKey("$ref")
          ? navigator.definition(SchemaNavigator.ref(schema).orElseThrow())
          : schema;
    }

    private Optional<Branch> branch(String key, Map<?, ?> schema, String prefix) {
      Map<String, FormField> blanks = new LinkedHashMap<>();
      SchemaWalker own = new SchemaWalker(navigator);
      own.read(schema, name(prefix, key.isEmpty() ? "else" : key), blanks);
      seen.addAll(own.seen);
      List<FormField> all =
          blanks.values().stream()
              .map(
                  formField ->
                      formField.key().equals(key) ? formField.withRequired(true) : formField)
              .toList();
      return all.stream()
          .findFirst()
          .map(
              first ->
                  new Branch(
                      key.isEmpty() ? first.key() : key, label(schema, keyFirst(key, all)), all));
    }

    /** Returns a variant's label, which the schema gives on its distinguishing key. */
    private String label(Map<?, ?> schema, List<FormField> blanks) {
      return kind(schema, blanks.get(0).key()).orElse(blanks.get(0).label());
    }

    private Optional<String> kind(Map<?, ?> schema, String key) {
      Optional<String> own =
          SchemaNavigator.keys(schema, "properties")
              .flatMap(keys -> SchemaNavigator.keys(keys, key))
              .flatMap(takes -> SchemaNavigator.text(takes, "x-kind"));
      return own.isPresent()
          ? own
          : Stream.of(
                  SchemaNavigator.ref(schema).map(navigator::definition).stream(),
                  Stream.of("then", "else").flatMap(k -> SchemaNavigator.keys(schema, k).stream()),
                  SchemaNavigator.items(schema, "allOf").stream())
              .flatMap(below -> below)
              .flatMap(below -> kind(below, key).stream())
              .findFirst();
    }

    /** Returns the single key whose presence selects the variant. */
    private static Optional<String> discriminatorKey(Map<?, ?> schema) {
      Map<?, ?> test = SchemaNavigator.keys(schema, "if").orElse(Map.of());
      List<String> required = SchemaNavigator.texts(test, "required");
      return required.size() == 1 && !test.containsKey("properties")
          ? Optional.of(required.get(0))
          : Optional.empty();
    }

    private FormField field(String key, Map<?, ?> schema, String prefix) {
      KeySchema keySchema = KeySchema.of(navigator, schema);
      Kind kind = schema.containsKey("title") ? keySchema.kind() : Kind.TEXT_ONLY;
      return new FormField(
          name(prefix, key),
          key,
          kind,
          SchemaNavigator.text(schema, "title").orElse(ReferenceOptions.humanise(key)),
          example(kind, schema),
          needed.contains(key),
          schema.containsKey("x-first"),
          SchemaNavigator.texts(schema, "x-names"),
          keySchema.words(),
          List.of());
    }

    /** Returns a sample value for free-text fields. Structured inputs need none. */
    private static String example(Kind kind, Map<?, ?> schema) {
      return kind == Kind.TEXT || kind == Kind.LINES
          ? SchemaNavigator.text(schema, "x-example")
              .or(() -> SchemaNavigator.texts(schema, "examples").stream().findFirst())
              .orElse("")
          : "";
    }

    private static String name(String prefix, String key) {
      String own = key.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
      return prefix.isEmpty() ? own : prefix + "." + own;
    }
  }
}
