package org.candour.config.form;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import org.candour.domain.form.TextInput;

/** Validates the names and sentences that users type into the policy editor. */
public final class NameValidator {
  /** The width of the database columns that hold the names of steps and outcomes. */
  private static final int MAX_NAME = 200;

  private static final int MAX_SENTENCE = 1000;

  private NameValidator() {}

  /** Returns the error message if a name is too long, has no letters or is one of the others. */
  public static Optional<String> problem(String name, Collection<String> others) {
    if (TextInput.length(name) > MAX_NAME) {
      return Optional.of("Enter " + MAX_NAME + " characters or fewer");
    }
    if (SectionFormValidator.isInvalidName(name)) {
      return Optional.of(SectionFormValidator.NO_NAME);
    }
    return others.stream().map(NameValidator::normalise).anyMatch(normalise(name)::equals)
        ? Optional.of("“" + name + "” is already in use. Enter a different name")
        : Optional.empty();
  }

  /** Returns the error message if a rule, hint or similar text is too long. */
  public static Optional<String> sentenceProblem(String text) {
    return TextInput.length(text) > MAX_SENTENCE
        ? Optional.of("Enter 1,000 characters or fewer")
        : Optional.empty();
  }

  private static String normalise(String name) {
    return name.strip().replaceAll("\\s+", " ").replace('’', '\'').toLowerCase(Locale.UK);
  }
}
