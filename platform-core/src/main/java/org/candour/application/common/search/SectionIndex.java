package org.candour.application.common.search;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.StringField;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.NoMergePolicy;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.BoostQuery;
import org.apache.lucene.search.ConstantScoreQuery;
import org.apache.lucene.search.DisjunctionMaxQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.store.ByteBuffersDirectory;

/**
 * Ranks the sections of a manual against a question, in memory. Threads can share it.
 *
 * <p>A section needs only one of the question's words, because a reader may not use the manual's. A
 * word counts most in a heading, and a section gains if it has every word, or if its heading has
 * two words in the same order.
 */
public final class SectionIndex {
  private static final String TITLE = "title";
  private static final String HEADING = "heading";
  private static final String TEXT = "text";
  private static final String HEADING_PAIRS = "pairs";
  private static final float HEADING_WEIGHT = 1.5f;

  /** The share of its score that a word adds in each field but its best. */
  private static final float OTHER_FIELDS = 0.5f;

  private static final float EVERY_WORD = 3f;
  private static final float SAME_PAIR = 2f;

  /** Keeps a query of two wordings within Lucene's limit of 1,024 clauses. */
  private static final int MAX_WORDS = 60;

  private final IndexSearcher searcher;

  /** The text under one heading, with the title of its page. */
  public interface Section {
    String title();

    String heading();

    String text();
  }

  /** Indexes the sections. The index holds only heap memory, so it need not be closed. */
  public SectionIndex(List<? extends Section> sections) {
    ByteBuffersDirectory memory = new ByteBuffersDirectory();
    // Without merges, a document's number is its position in the list.
    IndexWriterConfig config =
        new IndexWriterConfig(EnglishWords.ANALYZER).setMergePolicy(NoMergePolicy.INSTANCE);
    try {
      try (IndexWriter writer = new IndexWriter(memory, config)) {
        for (Section section : sections) {
          writer.addDocument(fields(section));
        }
      }
      searcher = new IndexSearcher(DirectoryReader.open(memory));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    searcher.setQueryCache(null);
  }

  private static List<Field> fields(Section section) {
    List<Field> fields = new ArrayList<>();
    fields.add(new TextField(TITLE, section.title(), Field.Store.NO));
    fields.add(new TextField(HEADING, section.heading(), Field.Store.NO));
    fields.add(new TextField(TEXT, section.text(), Field.Store.NO));
    for (String pair : EnglishWords.wording(section.heading()).pairs()) {
      fields.add(new StringField(HEADING_PAIRS, pair, Field.Store.NO));
    }
    return fields;
  }

  /**
   * Returns the positions of the sections that best match a question, best first. A section gets
   * the score of the wording that suits it better, so a synonym never hides what was typed.
   */
  public List<Integer> rank(Wording typed, Wording reworded, int limit) {
    Query either = new DisjunctionMaxQuery(List.of(query(typed), query(reworded)), 0);
    try {
      return Stream.of(searcher.search(either, limit).scoreDocs).map(hit -> hit.doc).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Query query(Wording question) {
    BooleanQuery.Builder anyWord = new BooleanQuery.Builder();
    BooleanQuery.Builder everyWord = new BooleanQuery.Builder();
    for (String stem : question.stems().stream().limit(MAX_WORDS).toList()) {
      Query word = inAnyField(stem);
      anyWord.add(word, Occur.SHOULD);
      everyWord.add(word, Occur.FILTER);
    }
    anyWord.add(bonus(everyWord.build(), EVERY_WORD), Occur.SHOULD);
    for (String pair : question.pairs().stream().limit(MAX_WORDS).toList()) {
      anyWord.add(bonus(new TermQuery(new Term(HEADING_PAIRS, pair)), SAME_PAIR), Occur.SHOULD);
    }
    return anyWord.build();
  }

  private static Query bonus(Query condition, float score) {
    return new BoostQuery(new ConstantScoreQuery(condition), score);
  }

  private static Query inAnyField(String stem) {
    return new DisjunctionMaxQuery(
        List.of(
            new TermQuery(new Term(TITLE, stem)),
            new BoostQuery(new TermQuery(new Term(HEADING, stem)), HEADING_WEIGHT),
            new TermQuery(new Term(TEXT, stem))),
        OTHER_FIELDS);
  }
}
