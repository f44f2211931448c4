package org.candour.config.tree;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.defect.Defects;
import org.candour.config.defect.Place;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Parses YAML into a tree in bounded time and memory. Rejects a document that exceeds {@link
 * #MOST_BYTES}, {@link Grower#DEEPEST} or {@link Grower#WIDEST}, uses aliases or tags, or repeats a
 * key.
 */
public final class Yaml {
  /** The maximum document size, in bytes. */
  public static final int MOST_BYTES = 1_048_576;

  private static final Place TOP = new Place("", 1, 1);

  private Yaml() {}

  /** Parses UTF-8 bytes. On failure, adds the errors to {@code defects} and returns empty. */
  public static Optional<Tree> tree(byte[] yaml, Defects defects) {
    if (yaml.length > MOST_BYTES) {
      defects.add(TOP, Kind.TOO_LARGE, Integer.toString(yaml.length), Integer.toString(MOST_BYTES));
      return Optional.empty();
    }
    return text(yaml, defects).flatMap(text -> tree(text, defects));
  }

  private static Optional<String> text(byte[] yaml, Defects defects) {
    try {
      return Optional.of(
          StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(yaml)).toString());
    } catch (CharacterCodingException e) {
      defects.add(TOP, Kind.NOT_TEXT);
      return Optional.empty();
    }
  }

  /** Parses a text. On failure, adds the errors to {@code defects} and returns empty. */
  public static Optional<Tree> tree(String text, Defects defects) {
    LoadSettings settings = LoadSettings.builder().setCodePointLimit(MOST_BYTES).build();
    Lines lines = new Lines(text);
    Cause cause = new Cause(lines, defects);
    try {
      return new Grower(defects, lines).grow(new Parse(settings).parseString(text));
    } catch (MarkedYamlEngineException e) {
      cause.say(e);
    } catch (ReaderException e) {
      cause.badSign(e.getCodePoint(), Math.max(0, text.indexOf(e.getCodePoint())));
    } catch (YamlEngineException | IllegalArgumentException e) {
      // IllegalArgumentException comes from an escape of an invalid code point in a quoted scalar.
      cause.unknown();
    }
    return Optional.empty();
  }
}
