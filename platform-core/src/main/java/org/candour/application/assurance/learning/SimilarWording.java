package org.candour.application.assurance.learning;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.NoMergePolicy;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.BoostQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.search.similarities.BM25Similarity;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.candour.application.common.search.EnglishWords;
import org.candour.domain.criteria.Value;

/**
 * Ranks texts by the words that they share with another, with English stemming and BM25.
 *
 * <p>The index is built in memory from the texts that one reader may see, and lasts for one
 * request. So nothing is written to disk, and hidden text cannot affect a score.
 */
public final class SimilarWording {
  private static final String FIELD = "text";
  private static final int MAX_TERMS = 500;

  /** In a query of at least this many words, a single shared word is not similar wording. */
  private static final int SENTENCE = 4;

  private final List<String> texts;
  private final IndexSearcher searcher;

  /** Indexes the texts. The index holds only heap memory, so it need not be closed. */
  public SimilarWording(List<String> texts) {
    this.texts = List.copyOf(texts);
    ByteBuffersDirectory memory = new ByteBuffersDirectory();
    // Without merges, a document's number is its position in the list.
    IndexWriterConfig config =
        new IndexWriterConfig(EnglishWords.ANALYZER)
            .setMergePolicy(NoMergePolicy.INSTANCE)
            .setSimilarity(new BM25Similarity());
    try {
      try (IndexWriter writer = new IndexWriter(memory, config)) {
        for (String text : texts) {
          writer.addDocument(List.of(new TextField(FIELD, withoutErasures(text), Field.Store.NO)));
        }
      }
      searcher = new IndexSearcher(DirectoryReader.open(memory));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    searcher.setSimilarity(new BM25Similarity());
    searcher.setQueryCache(null);
  }

  /** Returns the positions of the texts with similar wording, most similar first. */
  public List<Integer> rank(String query) {
    Map<String, List<String>> terms = words(query);
    if (terms.isEmpty() || texts.isEmpty()) {
      return List.of();
    }
    BooleanQuery.Builder anyWord =
        new BooleanQuery.Builder().setMinimumNumberShouldMatch(terms.size() < SENTENCE ? 1 : 2);
    // A word counts as often as the query uses it.
    terms.entrySet().stream()
        .limit(MAX_TERMS)
        .forEach(
            term ->
                anyWord.add(
                    new BoostQuery(
                        new TermQuery(new Term(FIELD, term.getKey())),
                        (float) term.getValue().size()),
                    BooleanClause.Occur.SHOULD));
    try {
      return Stream.of(searcher.search(anyWord.build(), texts.size()).scoreDocs)
          .map(hit -> hit.doc)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the words of a text that the query also has, in any of their forms. */
  public List<String> sharedWords(String query, int position) {
    Map<String, List<String>> words = words(texts.get(position));
    words.keySet().retainAll(words(query).keySet());
    return words.values().stream().map(forms -> forms.get(0)).toList();
  }

  private static String withoutErasures(String text) {
    return text.replace(Value.Erased.MARKER, " ");
  }

  /** Returns each stem with the words that have it. */
  private static Map<String, List<String>> words(String original) {
    String text = withoutErasures(original);
    Map<String, List<String>> words = new LinkedHashMap<>();
    for (EnglishWords.Word word : EnglishWords.in(text)) {
      words
          .computeIfAbsent(word.stem(), key -> new ArrayList<>())
          .add(text.substring(word.start(), word.end()).toLowerCase(Locale.UK));
    }
    return words;
  }
}
