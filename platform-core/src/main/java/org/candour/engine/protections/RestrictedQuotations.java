package org.candour.engine.protections;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.GuessedMeanings;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.ErasureEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ProtectionEvent.AnswerKey;
import org.candour.domain.journal.ProtectionEvent.ProtectionsRecorded;
import org.candour.domain.journal.ProtectionEvent.QuotedWords;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.engine.matching.PhraseSet;
import org.candour.engine.matching.WordIndex.Span;
import org.candour.engine.protections.QuotationSearch.Sought;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Where a case repeats its restricted answers and unsafe addresses: the quotations that it records,
 * and any that are yet to be recorded. If an answer is erased, its recorded quotations are used to
 * find later copies.
 */
final class RestrictedQuotations {
  /** Restricted sentences, with the answer that holds them and the one that they came from. */
  private record Held(AnswerKey holder, AnswerKey source, RestrictedWords words) {}

  private static final Pattern NOTE = Pattern.compile("(?s)(?:[(\\[,\\n]| [-–—] ).*");

  private final Journal journal;
  private final Predicate<AnswerKey> restricted;
  private final Set<AnswerKey> addresses;
  private final AllowedPhrases allowed;
  private final EarlierSearches earlier;

  /** Every answer that has any text, in order. */
  private final Map<AnswerKey, SearchedAnswer> byKey = new LinkedHashMap<>();

  /** The same without the hashes of files. */
  private final List<SearchedAnswer> answers;

  private final long firstRestricted;
  private final Set<QuotedWords> quotations = new LinkedHashSet<>();
  private final Map<AnswerKey, Map<String, List<QuotedWords>>> byCell = new HashMap<>();
  private final List<Held> held = new ArrayList<>();
  private final Set<QuotedWords> carriedAddresses;

  RestrictedQuotations(
      Journal journal,
      Predicate<AnswerKey> restricted,
      Set<AnswerKey> addresses,
      AllowedPhrases allowed) {
    this.journal = journal;
    this.allowed = allowed;
    this.addresses = addresses;
    this.restricted = restricted;
    earlier = EarlierSearches.of(journal);
    for (JournalEntry entry : journal) {
      earlier.answersOf(entry).forEach(answer -> byKey.put(answer.key(), answer));
    }
    answers =
        byKey.values().stream()
            .filter(answer -> !answer.key().field().equals(AttachedFile.HASH))
            .toList();
    firstRestricted =
        journal.stream()
            .filter(
                entry ->
                    entry.event().answers().keySet().stream()
                        .anyMatch(field -> restricted.test(new AnswerKey(entry.sequence(), field))))
            .mapToLong(JournalEntry::sequence)
            .min()
            .orElse(Long.MAX_VALUE);
    carriedAddresses =
        RestrictedContent.protectedElsewhere(journal)
            .filter(
                known -> allowed.history().isFromAddress(ProtectionKey.quotation(known.sequence())))
            .flatMap(known -> ((ProtectionsRecorded) known.event()).quotations().stream())
            .collect(Collectors.toSet());
    List<SearchedAnswer> left =
        answers.stream().filter(answer -> isLeftByErasure(answer.key())).toList();
    // What is left is also read in place of earlier wordings, whose positions no longer apply.
    Set<AnswerKey> replaced =
        left.stream().flatMap(answer -> replacedBy(answer).stream()).collect(Collectors.toSet());
    journal
        .activeEntries(ProtectionsRecorded.class)
        .flatMap(this::stillWithheld)
        .filter(quoted -> restricted.test(quoted.source()) || addresses.contains(quoted.source()))
        .filter(quoted -> !replaced.contains(quoted.answer()))
        .forEach(this::add);
    left.forEach(this::followErasure);
    left.forEach(this::copyToReplaced);
    collectSentences();
    if (allowed.history().allowsAny()) {
      held.replaceAll(
          found ->
              new Held(
                  found.holder(),
                  found.source(),
                  found.words().only(allowed.from(found.source()).negate())));
    }
    findQuotations();
  }

  private void add(QuotedWords quoted) {
    if (quotations.add(quoted)) {
      byCell
          .computeIfAbsent(quoted.answer(), any -> new HashMap<>())
          .computeIfAbsent(quoted.cell(), any -> new ArrayList<>())
          .add(quoted);
    }
  }

  /** Returns the quotations that an entry recorded, without those that have been allowed since. */
  Stream<QuotedWords> stillWithheld(KnownEntry record) {
    List<QuotedWords> recorded = ((ProtectionsRecorded) record.event()).quotations();
    if (!allowed.history().allowsAny()) {
      return recorded.stream();
    }
    Set<QuotedWords> freed =
        recorded.stream()
            .filter(
                quoted ->
                    !isAddress(quoted.answer())
                        && (quoted.source().equals(RestrictedContent.ELSEWHERE)
                                ? allowed.recordedBy(record.sequence())
                                : allowed.from(quoted.source()))
                            .test(RestrictedWords.normalise(wordsOf(quoted))))
            .collect(Collectors.toSet());
    return recorded.stream()
        .filter(quoted -> !freed.contains(quoted) && !isTownOfAny(quoted, freed));
  }

  /** A town is withheld only beside a place. It is found again if another place remains. */
  private boolean isTownOfAny(QuotedWords quoted, Set<QuotedWords> streets) {
    return addresses.contains(quoted.source())
        && streets.stream()
            .anyMatch(
                street ->
                    street.source().equals(quoted.source())
                        && street.answer().equals(quoted.answer()))
        && RestrictedWords.ofAddress(wordsOf(quoted)).isEmpty();
  }

  /** Returns the words as they were typed, or an empty string if they have been erased. */
  String wordsOf(QuotedWords quoted) {
    return Optional.ofNullable(byKey.get(quoted.answer()))
        .flatMap(answer -> answer.cell(quoted.cell()))
        .map(text -> text.wordsOf(quoted))
        .orElse("");
  }

  /** Returns the earlier wordings of an answer, in order. */
  private List<SearchedAnswer> wordingsBefore(AnswerKey answer) {
    AnswerKey original = original(answer);
    return answers.stream()
        .filter(other -> other.key().place() < answer.place())
        .filter(other -> original(other.key()).equals(original))
        .toList();
  }

  private List<AnswerKey> replacedBy(SearchedAnswer left) {
    return wordingsBefore(left.key()).stream()
        .map(SearchedAnswer::key)
        .filter(key -> valueOf(key).equals(valueOf(left.key())))
        .toList();
  }

  private void copyToReplaced(SearchedAnswer left) {
    List<AnswerKey> replaced = replacedBy(left);
    for (AnswerText text : left.texts()) {
      for (QuotedWords quoted : quotationsIn(text)) {
        for (AnswerKey key : replaced) {
          add(new QuotedWords(key, quoted.cell(), quoted.from(), quoted.to(), quoted.source()));
        }
      }
    }
  }

  private Optional<Value> valueOf(AnswerKey answer) {
    return journal
        .find(answer.place())
        .map(known -> known.entry().event().answers().get(answer.field()))
        .map(Value::open);
  }

  private void followErasure(SearchedAnswer left) {
    List<SearchedAnswer> wordings = wordingsBefore(left.key());
    if (wordings.stream().noneMatch(wording -> byCell.containsKey(wording.key()))) {
      return;
    }
    for (AnswerText text : left.texts()) {
      wordings.stream()
          .flatMap(wording -> wording.cell(text.cell()).stream())
          .reduce((first, later) -> later)
          .filter(last -> !quotationsIn(last).isEmpty() && isBeingErased(last.answer()))
          .ifPresent(
              last ->
                  quotationsIn(last)
                      .forEach(quoted -> text.remainderOf(quoted, last).ifPresent(this::add)));
    }
  }

  private boolean isBeingErased(AnswerKey answer) {
    return journal
        .active(ErasureEvent.ValuesErased.class)
        .flatMap(erasure -> erasure.erased().stream())
        .anyMatch(value -> answer.equals(new AnswerKey(value.place(), value.field())));
  }

  private void collectSentences() {
    Map<String, RestrictedWords> byAddress = new HashMap<>();
    Set<String> people = addresses.isEmpty() ? Set.of() : wordsOfNames();
    Map<AnswerKey, Set<String>> accounts = restrictedSentencesInAccounts();
    for (SearchedAnswer answer : answers) {
      AnswerKey key = answer.key();
      if (restricted.test(key)) {
        held.add(new Held(key, original(key), notGivenOpenly(answer, accounts)));
      }
      if (isAddress(key)) {
        // It is withheld whole, even if no phrase of it could be recognised elsewhere.
        answer
            .texts()
            .forEach(text -> add(text.quoting(new Span(0, text.text().length()), original(key))));
      }
      for (AnswerText text : byCell.containsKey(key) ? answer.texts() : List.<AnswerText>of()) {
        for (QuotedWords quoted : quotationsIn(text)) {
          String words = text.wordsOf(quoted);
          held.add(
              new Held(
                  key,
                  quoted.source(),
                  addresses.contains(quoted.source())
                      ? byAddress.computeIfAbsent(
                          words, address -> RestrictedWords.ofAddress(address).withoutNames(people))
                      : exactly(words, isCarriedAddress(quoted))));
        }
      }
    }
  }

  /** Returns the restricted sentences that each unrestricted return or referral also has. */
  private Map<AnswerKey, Set<String>> restrictedSentencesInAccounts() {
    Set<String> sentences =
        RestrictedWords.union(
                answers.stream()
                    .filter(answer -> restricted.test(answer.key()))
                    .map(SearchedAnswer::sentences))
            .sentences();
    if (sentences.isEmpty()) {
      return Map.of();
    }
    PhraseSet sought = earlier.forSentences(sentences);
    return answers.stream()
        .filter(
            answer -> !restricted.test(answer.key()) && isOwnAccount(answer.key(), firstRestricted))
        .filter(answer -> !answer.phrases(sought).isEmpty())
        .collect(Collectors.toMap(SearchedAnswer::key, answer -> answer.phrases(sought)));
  }

  /** Anyone may repeat a sentence that someone other than the restricting agency gave. */
  private RestrictedWords notGivenOpenly(
      SearchedAnswer answer, Map<AnswerKey, Set<String>> accounts) {
    Optional<String> agency = agencyOf(answer.key());
    Set<String> open =
        accounts.entrySet().stream()
            .filter(account -> !isSentBy(account.getKey(), agency))
            .flatMap(account -> account.getValue().stream())
            .collect(Collectors.toSet());
    return open.isEmpty()
        ? answer.sentences()
        : answer.sentences().only(sentence -> !open.contains(sentence));
  }

  /**
   * Returns the words of the names of the case's people, without any note after a name. Withholding
   * the name of a Victoria who lives in Victoria Road would give her street away.
   */
  private Set<String> wordsOfNames() {
    return journal
        .active()
        .map(KnownEntry::event)
        .filter(event -> WarnedAddresses.memberOf(event).isPresent())
        .flatMap(event -> event.answers().entrySet().stream())
        .filter(answer -> GuessedMeanings.ofId(answer.getKey()).namesAnyone())
        .flatMap(answer -> answer.getValue().open().asText().stream())
        .flatMap(name -> SearchNormaliser.terms(NOTE.matcher(name).replaceFirst("")).stream())
        .collect(Collectors.toSet());
  }

  /** A house from another record stands only for itself, since its street may be allowed there. */
  private static RestrictedWords exactly(String words, boolean isPlace) {
    return isPlace
        ? RestrictedWords.ofAddress(words).only(RestrictedWords.normalise(words)::equals)
        : RestrictedWords.of(words, List.of());
  }

  private boolean isAddress(AnswerKey answer) {
    return addresses.contains(original(answer));
  }

  private void findQuotations() {
    QuotationSearch search =
        earlier.forQuotations(
            held.stream()
                .collect(
                    Collectors.groupingBy(
                        Held::source,
                        LinkedHashMap::new,
                        Collectors.mapping(Held::words, Collectors.toList())))
                .entrySet()
                .stream()
                .map(
                    each ->
                        new Sought(each.getKey(), RestrictedWords.union(each.getValue().stream())))
                .toList());
    for (SearchedAnswer answer : answers) {
      if (!isAddress(answer.key())) {
        for (QuotedWords quoted : answer.quotations(search)) {
          if (addresses.contains(quoted.source())
              || mayQuote(answer.key(), agencyOf(quoted.source()), firstRestricted)) {
            add(quoted);
          }
        }
      }
    }
  }

  /** An agency's own returns are no independent source of what it has restricted. */
  private boolean mayQuote(AnswerKey answer, Optional<String> restrictedBy, long referredBefore) {
    return !restricted.test(answer)
        && (!isOwnAccount(answer, referredBefore) || isSentBy(answer, restrictedBy));
  }

  private boolean isSentBy(AnswerKey answer, Optional<String> agency) {
    return agency.isPresent() && agency.equals(agencyOf(answer));
  }

  /** Returns the agency whose return holds an answer. */
  private Optional<String> agencyOf(AnswerKey answer) {
    return journal
        .find(original(answer).place())
        .map(KnownEntry::event)
        .flatMap(RestrictedQuotations::senderOf);
  }

  /** A reply to a question is as much an agency's own account as its return is. */
  private static Optional<String> senderOf(JournalEvent event) {
    if (event instanceof QuestionEvent.QuestionReplied reply) {
      return Optional.of(reply.agency());
    }
    return event instanceof ProgressEvent.StepDone done ? done.agency() : Optional.empty();
  }

  /** A return, or a referral that came first, says what its author knew independently. */
  private boolean isOwnAccount(AnswerKey answer, long referredBefore) {
    long place = (isLeftByErasure(answer) ? original(answer) : answer).place();
    return journal
        .find(place)
        .map(KnownEntry::event)
        .filter(
            event ->
                ((event instanceof ReviewEvent.ReviewOpened
                            || event instanceof FurtherReferralEvent)
                        && place < referredBefore)
                    || senderOf(event).isPresent())
        .isPresent();
  }

  private boolean isLeftByErasure(AnswerKey answer) {
    return journal.find(answer.place()).filter(known -> known.entry().isRedaction()).isPresent();
  }

  private AnswerKey original(AnswerKey answer) {
    return journal.find(answer.place()).map(KnownEntry::event).orElse(null)
                instanceof CorrectionEvent.Corrected correction
            && correction.field().equals(answer.field())
        ? new AnswerKey(correction.sequence(), answer.field())
        : answer;
  }

  private List<QuotedWords> quotationsIn(AnswerText text) {
    return List.copyOf(
        byCell.getOrDefault(text.answer(), Map.of()).getOrDefault(text.cell(), List.of()));
  }

  List<QuotedWords> repeatsOf(RestrictedWords words, Optional<String> restrictedBy) {
    return repeats(words, answer -> mayQuote(answer, restrictedBy, 0));
  }

  /** An address is withheld whoever gives it. */
  List<QuotedWords> repeatsOfAddress(RestrictedWords address) {
    return repeats(address.withoutNames(wordsOfNames()), answer -> !isAddress(answer));
  }

  private List<QuotedWords> repeats(RestrictedWords words, Predicate<AnswerKey> searched) {
    return QuotationSearch.ofAnotherRecord(words)
        .in(
            answers.stream()
                .filter(answer -> searched.test(answer.key()))
                .flatMap(answer -> answer.texts().stream())
                .toList());
  }

  List<QuotedWords> all() {
    return List.copyOf(quotations);
  }

  RestrictedWords words(Predicate<AnswerKey> sources) {
    return sentences(found -> sources.test(found.source()));
  }

  RestrictedWords lostWith(Predicate<AnswerKey> erased) {
    RestrictedWords kept =
        sentences(
            found ->
                (restricted.test(found.holder()) || isAddress(found.holder()))
                    && !erased.test(found.holder()));
    return sentences(found -> erased.test(found.holder()))
        .only(sentence -> !kept.contains(sentence));
  }

  private RestrictedWords sentences(Predicate<Held> wanted) {
    return RestrictedWords.union(held.stream().filter(wanted).map(Held::words));
  }

  /**
   * Withholds every quotation in some entries. Their records are left out too, because the
   * positions no longer apply.
   *
   * @param entries this journal, or the part of it that someone may see
   */
  List<JournalEntry> withhold(Set<Long> sequences, List<JournalEntry> entries) {
    return entries.stream()
        .map(
            entry -> {
              if (entry.event() instanceof ProtectionsRecorded recorded) {
                List<QuotedWords> rest =
                    recorded.quotations().stream()
                        .filter(quoted -> !sequences.contains(quoted.answer().place()))
                        .toList();
                return entry.withEvent(
                    new ProtectionsRecorded(rest, recorded.files(), recorded.addresses()));
              }
              return sequences.contains(entry.sequence()) ? withheld(entry) : entry;
            })
        .toList();
  }

  private JournalEntry withheld(JournalEntry entry) {
    Map<String, Value> answers = new HashMap<>(entry.event().answers());
    AnswerText.rewrite(journal.find(entry.sequence()).orElseThrow().entry(), this::withheld)
        .forEach(answers::replace);
    return entry.withEvent(entry.event().withAnswers(answers));
  }

  private String withheld(AnswerText text) {
    List<QuotedWords> quoted = quotationsIn(text);
    Map<Boolean, List<Span>> byIsAddress =
        quoted.stream()
            .collect(
                Collectors.partitioningBy(
                    quotation -> quotesAddress(quotation, text),
                    Collectors.mapping(text::spanOf, Collectors.toList())));
    return RestrictedWords.withhold(
        text.text(),
        byIsAddress.getOrDefault(false, List.of()),
        byIsAddress.getOrDefault(true, List.of()));
  }

  /** Whether the words were recorded as a related case's hidden address. */
  boolean isCarriedAddress(QuotedWords quoted) {
    return carriedAddresses.contains(quoted);
  }

  /**
   * A quotation does not record which kind it takes from another record, so the words decide: a
   * place, or a word or two that closely follow one, such as its town.
   */
  private boolean quotesAddress(QuotedWords quoted, AnswerText text) {
    if (!quoted.source().equals(RestrictedContent.ELSEWHERE)) {
      return addresses.contains(quoted.source());
    }
    return RestrictedWords.isPlace(text.wordsOf(quoted))
        || (quoted.to() - quoted.from() < RestrictedWords.FEWEST_WORDS
            && quotationsIn(text).stream()
                .anyMatch(
                    before ->
                        before.from() < before.to()
                            && before.to() == quoted.from()
                            && quotesAddress(before, text)));
  }
}
