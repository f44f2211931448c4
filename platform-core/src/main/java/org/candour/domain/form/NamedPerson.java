package org.candour.domain.form;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.domain.criteria.Value;

/**
 * The answer to a question that takes a person: a name, and an email address if one was given. It
 * is stored as text, so that search, erasure and subject access treat it like any other name.
 */
public record NamedPerson(String name, Optional<String> address) {
  private static final Pattern NAME_THEN_ADDRESS =
      Pattern.compile("([^@<>]*?)(?:[ ,;]*[ ,;<(]([^\\s@<>(),;]+@[^\\s@<>(),;]+\\.\\p{L}+)[>)]?)?");

  /** Parses a name, optionally followed by an address after a space, a comma or a bracket. */
  public static Optional<NamedPerson> parse(String text) {
    if (TextInput.length(text) > FieldKind.LONGEST_TEXT) {
      return Optional.empty();
    }
    Matcher parts = NAME_THEN_ADDRESS.matcher(text.strip());
    return parts.matches() && parts.group(1).codePoints().anyMatch(Character::isLetter)
        ? Optional.of(new NamedPerson(parts.group(1).strip(), Optional.ofNullable(parts.group(2))))
        : Optional.empty();
  }

  /** Reads a stored answer. Empty if it is not known or has been erased. */
  public static Optional<NamedPerson> of(Value value) {
    return value.open() instanceof Value.Text text ? parse(text.text()) : Optional.empty();
  }

  /** Returns the answer as it is stored. */
  public Value toValue() {
    return new Value.Text(name + address.map(email -> " <" + email + ">").orElse(""));
  }
}
