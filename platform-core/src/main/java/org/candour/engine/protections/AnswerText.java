package org.candour.engine.protections;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProtectionEvent.AnswerKey;
import org.candour.domain.journal.ProtectionEvent.QuotedWords;
import org.candour.engine.matching.WordIndex.Span;

/** A text answer, or one cell of a table, in which {@link QuotedWords} are counted. */
record AnswerText(AnswerKey answer, String cell, String text) {
  /** Stored positions depend on this, so it must never change. */
  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}\\p{M}]+");

  static List<AnswerText> in(JournalEntry entry) {
    List<AnswerText> texts = new ArrayList<>();
    rewrite(
        entry,
        found -> {
          texts.add(found);
          return found.text;
        });
    return texts;
  }

  /** Returns the answers of an entry that a rewriting of each text changes. */
  static Map<String, Value> rewrite(JournalEntry entry, Function<AnswerText, String> change) {
    Map<String, Value> changed = new HashMap<>();
    new TreeMap<>(entry.event().answers())
        .forEach(
            (field, value) -> {
              Value after =
                  rewrite(new AnswerKey(entry.sequence(), field), "", value.open(), change);
              if (!after.equals(value.open())) {
                changed.put(field, after);
              }
            });
    return changed;
  }

  /** Rewrites a text, or each cell of a table in order. */
  static Value rewrite(Value value, UnaryOperator<String> change) {
    return rewrite(RestrictedContent.ELSEWHERE, "", value, found -> change.apply(found.text));
  }

  private static Value rewrite(
      AnswerKey answer, String cell, Value value, Function<AnswerText, String> change) {
    if (value instanceof Value.Rows table) {
      List<Map<String, Value>> rows = new ArrayList<>();
      for (Map<String, Value> row : table.rows()) {
        Map<String, Value> cells = new TreeMap<>(row);
        cells.replaceAll(
            (column, content) ->
                rewrite(answer, cell + "/" + rows.size() + "/" + column, content, change));
        rows.add(cells);
      }
      return new Value.Rows(rows);
    }
    return value instanceof Value.Text typed
        ? new Value.Text(change.apply(new AnswerText(answer, cell, typed.text())))
        : value;
  }

  String wordsOf(QuotedWords quoted) {
    Span span = spanOf(quoted);
    return text.substring(span.start(), span.end());
  }

  Span spanOf(QuotedWords quoted) {
    List<MatchResult> words =
        WORD.matcher(text).results().limit(quoted.to()).skip(quoted.from()).toList();
    return words.isEmpty()
        ? new Span(0, 0)
        : new Span(words.get(0).start(), words.get(words.size() - 1).end());
  }

  QuotedWords quoting(Span span, AnswerKey source) {
    long from = WORD.matcher(text).results().takeWhile(word -> word.end() <= span.start()).count();
    long to = WORD.matcher(text).results().takeWhile(word -> word.start() < span.end()).count();
    return new QuotedWords(answer, cell, (int) from, (int) to, source);
  }

  /**
   * Finds what is left here of a quotation in an earlier text, given that an erasure made this text
   * by putting its marker in place of parts of that one.
   */
  Optional<QuotedWords> remainderOf(QuotedWords quoted, AnswerText earlier) {
    Span span = earlier.spanOf(quoted);
    String[] pieces = text.split(Pattern.quote(Value.Erased.MARKER), -1);
    // A piece may fit in several places, so allow for any between the first and the last.
    int[] latest = new int[pieces.length];
    int limit = earlier.text.length();
    for (int index = pieces.length - 1; index > 0; index--) {
      limit = earlier.text.lastIndexOf(pieces[index], limit - pieces[index].length());
      latest[index] = limit;
    }
    BitSet left = new BitSet();
    int earliest = 0;
    int here = 0;
    for (int index = 0; index < pieces.length; index++) {
      int length = pieces[index].length();
      earliest =
          index == pieces.length - 1
              ? latest[index]
              : earlier.text.indexOf(pieces[index], earliest);
      int from = Math.max(0, span.start() - latest[index]);
      int to = Math.min(length, span.end() - earliest);
      if (from < to) {
        left.set(here + from, here + to);
      }
      earliest += length;
      here += length + Value.Erased.MARKER.length();
    }
    return Optional.of(quoting(new Span(left.nextSetBit(0), left.length()), quoted.source()))
        .filter(remainder -> remainder.from() < remainder.to());
  }
}
