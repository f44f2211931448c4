package org.candour.config;

import java.util.Optional;
import org.candour.config.cleanup.SavedTextCleaner;
import org.candour.config.error.ErrorCollector;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.error.SourceLocation;
import org.candour.config.error.SyntaxErrorKind;
import org.candour.config.yaml.BoundedYamlParser;
import org.candour.config.yaml.TextCache;
import org.candour.config.yaml.YamlTree;

/**
 * An uploaded document normalised to the framework language. This is the form that is stored, so
 * that a later editor sees exactly what was parsed.
 *
 * <p>The schema says which values are words or ids, so a new key needs no code here.
 *
 * @param text the normalised text
 * @param tree its parsed tree
 */
public record NormalisedDocument(String text, YamlTree tree) {
  /** Limits on automatic quoting: the lines fixed, and the total characters re-parsed to do so. */
  private static final int MAX_FIXED_LINES = 100;

  private static final long MAX_REPARSED_CHARACTERS = 10_000_000;

  /** The tree is left out because the parser caches it. */
  private record Normalised(Optional<String> text, ErrorCollector errors)
      implements TextCache.Value {
    @Override
    public long estimatedBytes() {
      return 2L * text.orElse("").length() + errors.estimatedBytes();
    }
  }

  /**
   * Normalises a document, or returns empty and records the validation errors. Warnings report any
   * assumptions made.
   */
  public static Optional<NormalisedDocument> of(byte[] saved, ErrorCollector errors) {
    if (saved.length > BoundedYamlParser.MAX_BYTES
        && SavedTextCleaner.detectNonTextFormat(saved).isEmpty()) {
      errors.add(
          new SourceLocation("", 1, 1),
          Kind.TOO_LARGE,
          Integer.toString(saved.length),
          Integer.toString(BoundedYamlParser.MAX_BYTES));
      return Optional.empty();
    }
    Normalised normalised = TextCache.SHARED.get(Normalised.class, saved, () -> normalise(saved));
    errors.addAll(normalised.errors());
    return normalised
        .text()
        .flatMap(
            text ->
                BoundedYamlParser.parse(text, new ErrorCollector())
                    .map(tree -> new NormalisedDocument(text, tree)));
  }

  /** Parses a published document, without the cache. Empty if it has errors or would be changed. */
  static Optional<NormalisedDocument> ifAlreadyNormal(byte[] saved) {
    if (saved.length > BoundedYamlParser.MAX_BYTES) {
      return Optional.empty();
    }
    ErrorCollector errors = new ErrorCollector();
    return SavedTextCleaner.of(saved, errors)
        .filter(text -> errors.hasNoErrors())
        .flatMap(
            text ->
                BoundedYamlParser.parsePublished(text)
                    .map(tree -> new NormalisedDocument(text, tree)))
        .filter(
            document -> SpellingNormaliser.normalise(document.text(), document.tree()).isEmpty());
  }

  private static Normalised normalise(byte[] saved) {
    ErrorCollector errors = new ErrorCollector();
    return new Normalised(
        SavedTextCleaner.of(saved, errors).flatMap(text -> repair(text, errors)), errors);
  }

  private static Optional<String> repair(String saved, ErrorCollector errors) {
    String text = saved;
    for (int times = 1; ; times++) {
      ErrorCollector found = new ErrorCollector();
      Optional<YamlTree> tree = BoundedYamlParser.parse(text, found);
      String now = text;
      if (!found.hasNoErrors() && SavedTextCleaner.hasLostIndentation(now, errors)) {
        return Optional.empty();
      }
      Optional<String> better =
          times > MAX_FIXED_LINES || (long) times * text.length() > MAX_REPARSED_CHARACTERS
              ? Optional.empty()
              : tree.map(t -> SpellingNormaliser.normalise(now, t))
                  .orElseGet(() -> fixSyntax(now, found, errors));
      if (better.isEmpty()) {
        errors.addAll(found);
        return tree.map(t -> now);
      }
      text = better.get();
    }
  }

  /** Fixes syntax errors where the intention is unambiguous. */
  private static Optional<String> fixSyntax(
      String text, ErrorCollector found, ErrorCollector errors) {
    Optional<String> whole = SavedTextCleaner.rejoinWrappedLines(text, errors);
    return whole.isPresent() ? whole : fixColons(text, found, errors);
  }

  /** Adds a missing space after a colon, or quotes around a value containing one. */
  private static Optional<String> fixColons(
      String text, ErrorCollector found, ErrorCollector errors) {
    if (found.all().stream().anyMatch(error -> error.is(SyntaxErrorKind.NO_BLANK))) {
      return SavedTextCleaner.addMissingSpaces(text);
    }
    return found.all().stream()
        .filter(error -> error.is(SyntaxErrorKind.TWO_COLONS))
        .findFirst()
        .map(FrameworkError::location)
        .flatMap(location -> SavedTextCleaner.quoteValue(text, location.line(), errors));
  }
}
