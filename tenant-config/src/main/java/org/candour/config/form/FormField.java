package org.candour.config.form;

import java.util.List;

/**
 * One field in the form for a policy section.
 *
 * @param name the field name, unique within the form
 * @param key the document key that it sets; for a choice of variants, the key that distinguishes
 *     them
 * @param example a sample value; empty if none is needed
 * @param first whether it is one of the few fields shown initially
 * @param names the kinds of thing offered as options, such as posts
 * @param words the keywords offered as options
 * @param branches the variants to choose from, each with its own fields
 */
public record FormField(
    String name,
    String key,
    Kind kind,
    String label,
    String example,
    boolean needed,
    boolean first,
    List<String> names,
    List<String> words,
    List<Branch> branches) {

  /** The type of input. */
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
    /** Steps, each with optional required outcomes. */
    STEPS,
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
      return this == CASES || this == PART || this == PARTS || this == TEXT_ONLY;
    }
  }

  /**
   * One variant of a section.
   *
   * @param key the key whose presence in the document selects this variant
   */
  public record Branch(String key, String label, List<FormField> blanks) {
    public Branch {
      blanks = List.copyOf(blanks);
    }
  }

  public FormField {
    names = List.copyOf(names);
    words = List.copyOf(words);
    branches = List.copyOf(branches);
  }

  FormField withRequired(boolean required) {
    return new FormField(name, key, kind, label, example, required, first, names, words, branches);
  }
}
