package org.candour.config.form;

import java.util.List;

/**
 * One control of a policy form, whether it is generated from the schema or written for a builder.
 *
 * @param name the field name, unique within the form
 * @param branches the radio buttons of a {@link Widget#CHOICE}, each of which reveals more fields
 */
public record FormField(
    String name,
    Widget widget,
    String label,
    String hint,
    List<PolicyFormOption> options,
    List<Branch> branches,
    Binding binding) {

  /** The value of a ticked {@link Widget#CHECK}. */
  public static final String YES = "yes";

  /** A builder's option for a setting that it cannot represent, and so leaves unchanged. */
  public static final String KEEP = "keep";

  /** The equivalent of {@link #KEEP} in a form that is generated from the schema. */
  public static final String AS_IT_IS = "as it is";

  /** The units of a {@link Widget#AMOUNT}. */
  public static final List<String> UNITS =
      List.of("working days", "days", "weeks", "months", "hours");

  /** How a field is drawn. */
  public enum Widget {
    TEXT,
    LINES,
    SELECT,
    RADIOS,
    BOXES,
    /** A single checkbox. */
    CHECK,
    DAY,
    /** A number with a unit of time. */
    AMOUNT,
    CHOICE
  }

  /** The type of value that a key of the document holds. */
  public enum Kind {
    /** A short text. */
    TEXT,
    /** A list of texts, one per line. */
    LINES,
    /** Option labels, one per line. Their ids are generated. */
    LABELS,
    YES_NO,
    /** One keyword from a fixed set. */
    WORD,
    /** Any number of keywords from a fixed set. */
    WORDS,
    /** A reference to one item in the document, chosen by name. */
    NAME,
    /** References to any number of items in the document. */
    NAMES,
    DAY,
    /** A number of hours, days, weeks or months. */
    AMOUNT,

    /** A choice between variants, each with its own fields. */
    WHICH,
    /** A condition on cases, edited on its own page. */
    CASES,
    /** A nested section, edited on its own page. */
    PART,
    /** Several nested sections, each edited on its own page. */
    PARTS,
    /** Has no form field and can only be edited as YAML. */
    TEXT_ONLY;

    public boolean isOnSeparatePage() {
      return this == CASES || this == PART || this == PARTS;
    }
  }

  /**
   * The key of the document that a generated field sets.
   *
   * @param key for a choice of variants, the key that distinguishes them
   * @param primary whether it is one of the few fields shown initially
   * @param references the kinds of thing in the policy that are offered as options, such as posts
   */
  public record Binding(
      String key, Kind kind, boolean required, boolean primary, List<String> references) {

    /** For a field that its form reads and applies by itself. */
    static final Binding NONE = new Binding("", Kind.TEXT, false, true, List.of());
  }

  /**
   * A radio button and the fields that it reveals.
   *
   * @param key its value; in a generated form, the key whose presence selects this variant
   */
  public record Branch(String key, String label, List<FormField> fields) {
    public Branch {
      fields = List.copyOf(fields);
    }
  }

  public FormField {
    options = List.copyOf(options);
    branches = List.copyOf(branches);
  }

  public static FormField of(Widget widget, String name, String label) {
    return of(widget, name, label, List.of());
  }

  public static FormField of(
      Widget widget, String name, String label, List<PolicyFormOption> options) {
    return new FormField(name, widget, label, "", options, List.of(), Binding.NONE);
  }

  public static FormField text(String name, String label) {
    return of(Widget.TEXT, name, label);
  }

  public static FormField check(String name, String label) {
    return of(Widget.CHECK, name, label);
  }

  public static FormField select(String name, String label, List<PolicyFormOption> options) {
    return of(Widget.SELECT, name, label, options);
  }

  public static FormField oneOf(String name, String label, List<Branch> branches) {
    return of(Widget.CHOICE, name, label).withBranches(branches);
  }

  public static Branch branch(String key, String label, FormField... fields) {
    return new Branch(key, label, List.of(fields));
  }

  public String key() {
    return binding.key();
  }

  public Kind kind() {
    return binding.kind();
  }

  public boolean required() {
    return binding.required();
  }

  public boolean primary() {
    return binding.primary();
  }

  public boolean isGenerated() {
    return !binding.equals(Binding.NONE);
  }

  public boolean offers(String value) {
    return options.stream().anyMatch(option -> option.value().equals(value));
  }

  public FormField withHint(String text) {
    return new FormField(name, widget, label, text, options, branches, binding);
  }

  FormField withOptions(List<PolicyFormOption> offered) {
    return new FormField(name, widget, label, hint, offered, branches, binding);
  }

  FormField withBranches(List<Branch> variants) {
    return new FormField(name, widget, label, hint, options, variants, binding);
  }

  FormField boundTo(Binding target) {
    return new FormField(name, widget, label, hint, options, branches, target);
  }

  FormField withRequired(boolean required) {
    return boundTo(new Binding(key(), kind(), required, primary(), binding.references()));
  }
}
