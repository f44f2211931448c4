package org.candour.application.reviews.publication;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.graphics.image.LosslessFactory;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.CellStyle;
import org.candour.application.common.identifiers.AnswerMeanings;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.identifiers.Hit;
import org.candour.application.common.identifiers.IdentifierKind;
import org.candour.application.common.identifiers.IdentifierMatch;
import org.candour.application.common.identifiers.IdentifierSearch;
import org.candour.application.common.identifiers.IndexedText;
import org.candour.document.read.inspect.TextBlock;
import org.candour.document.read.inspect.TextInspector;
import org.candour.document.read.inspect.TextLocation;
import org.candour.document.read.inspect.UncheckedKind;
import org.candour.document.read.table.TableSamples;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.time.OnDate;
import org.candour.domain.time.PartialDate;
import org.candour.engine.CaseScenario;
import org.candour.engine.protections.RestrictedWords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plants 8 details in each of 40 places in office files and PDFs, and expects all 320 to be found.
 * The documents are generated, so this measures coverage of places, not of real reports.
 */
class IdentifierSearchTest {
  private static final IdentifierSearch SEARCH =
      new IdentifierSearch(
          new CaseIdentifiers(
              Set.of("Zoë O'Brien", "Mrs Leanne Hartwell-Okafor", "Will May", "Not known"),
              Set.of(
                  PartialDate.of(LocalDate.of(2019, 9, 4)),
                  PartialDate.in(1990, Optional.of(3)),
                  PartialDate.in(1961, Optional.empty())),
              Set.of(PartialDate.of(LocalDate.of(2026, 2, 23))),
              Set.of("Flat 2, 14 Alder Road, Northtown, NT4 7QX", "12 Highfields, Northtown"),
              Set.of("Millbrook Primary School", "St Anne’s Academy", "Primary School"),
              Set.of("NS-2026-0007", "9434765919"),
              new LinkedHashSet<>(),
              RestrictedWords.NONE));

  /** Each is planted in every place. */
  private static final Map<String, IdentifierKind> DETAILS =
      Map.of(
          "Zoë O'Brien", IdentifierKind.NAME,
          "HARTWELL", IdentifierKind.NAME,
          "Leanne’s", IdentifierKind.NAME,
          "4th September 2019", IdentifierKind.BIRTH_DATE,
          "04/09/19", IdentifierKind.BIRTH_DATE,
          "Alder Rd", IdentifierKind.ADDRESS,
          "NT4 7QX", IdentifierKind.ADDRESS,
          "Millbrook Primary", IdentifierKind.SCHOOL);

  private static List<IdentifierMatch> search(String type, byte[] file) {
    return TextInspector.inspect(type, file).blocks().stream()
        .flatMap(block -> matches(SEARCH, block).stream())
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "May we visit?|true",
        "They will may be late.|true",
        "The Will Trust rang.|true",
        "It was said that okafor came.|true",
        "okafor came late|false",
        "May’s bag was found.|false",
        "We met May.|false",
        "Will May came.|false",
        "Write to okafor@example.org.|false"
      })
  void says_when_a_match_may_be_an_ordinary_word(String text, boolean inDoubt) {
    assertThat(Hit.withoutOverlaps(SEARCH.in(new IndexedText(text))))
        .singleElement()
        .matches(hit -> hit.mayBeOrdinaryWord(text) == inDoubt);
  }

  private static List<IdentifierKind> kinds(String text) {
    return matches(SEARCH, TextBlock.of(TextLocation.BODY, text)).stream()
        .map(IdentifierMatch::kind)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "&CLeanne action plan",
        "&LPlan&RLeanne",
        "&C&\"Arial,Bold\"&12&KFF0000Lea&Bnne&P",
        "Plan_x000D_Leanne"
      })
  void finds_a_name_among_the_codes_of_a_page_header(String header) {
    byte[] file =
        TableSamples.xlsx(
            "<headerFooter><firstHeader>"
                + header.replace("&", "&amp;")
                + "</firstHeader></headerFooter>");
    assertThat(search("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", file))
        .extracting(IdentifierMatch::kind)
        .contains(IdentifierKind.NAME);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Leanne Thistlewood (lives with her sister)|Thistlewood",
        "Leanne Thistlewood - lives with her sister Odile|Odile",
        "Leanne [lives with d'Arcy]|d'Arcy",
        "Leanne Thistlewood (known as lulu)|Lulu",
        "Leanne Thistlewood (known as lee)|lee",
        "Leanne Thistlewood (known as lee at school)|Lee",
        "Thistlewood, leanne odile|Odile",
        "leanne (odile marsh)|Odile"
      })
  void searches_for_the_names_in_an_aside_but_not_its_other_words(String entered, String name) {
    CaseIdentifiers known = CaseIdentifiers.none();
    known.names().add(entered);
    IdentifierSearch search = new IdentifierSearch(known);
    assertThat(matches(search, TextBlock.of(TextLocation.BODY, "She lives with her sister")))
        .isEmpty();
    assertThat(matches(search, TextBlock.of(TextLocation.BODY, "We met " + name))).isNotEmpty();
  }

  @Test
  void finds_every_planted_detail_and_says_where_it_is() throws IOException {
    List<String> missed = new ArrayList<>();
    int planted = 0;
    for (PlantedDocuments.Place place : PlantedDocuments.places()) {
      for (Map.Entry<String, IdentifierKind> detail : DETAILS.entrySet()) {
        planted++;
        if (search(place.type(), place.planter().plant(detail.getKey())).stream()
            .noneMatch(
                match ->
                    match.kind() == detail.getValue() && match.location() == place.location())) {
          missed.add(detail.getKey() + " in " + place);
        }
      }
    }
    assertThat(missed).isEmpty();
    assertThat(planted).isEqualTo(320);
  }

  @Test
  void finds_nothing_in_the_same_documents_once_anonymised() throws IOException {
    for (PlantedDocuments.Place place : PlantedDocuments.places()) {
      assertThat(search(place.type(), place.planter().plant("Child A and her mother")))
          .as(place.name())
          .isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "4 September 2019",
        "04 Sep 2019",
        "4th of Sept. 2019",
        "the fourth of September",
        "September 4, 2019",
        "Sept 4th '19",
        "4-Sep-19",
        "04SEP2019",
        "4/9/19",
        "04.09.2019",
        "4 - 9 - 2019",
        "9/4/2019",
        "2019-09-04",
        "04092019",
        "040919",
        "20190904",
        "her birthday, 4 September,",
        "4\u00a0September\u00a02019",
        "4th day of September 2019",
        "born in September 2019",
        "DOB: 03/1990",
        "born in March 1990"
      })
  void finds_a_date_of_birth_however_it_is_written(String text) {
    assertThat(kinds("It says " + text + " here")).containsExactly(IdentifierKind.BIRTH_DATE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "zoe|NAME",
        "Z O E|NAME",
        "Z\u043ee|NAME",
        "example.org/rememberingleanne|NAME",
        "justiceforzoeobrien|NAME",
        "4 September 20193|BIRTH_DATE",
        "04/09/19\u00b3|BIRTH_DATE",
        "4\u202fSep\u200btember     2019|BIRTH_DATE",
        "OBrien|NAME",
        "the O’Briens|NAME",
        "Okafor|NAME",
        "zobrien@example.org|NAME",
        "ZoeNotes.docx|NAME",
        "Hart\u00adwell|NAME",
        "will may|NAME",
        "Will said|NAME",
        "Hartwel|SIMILAR_NAME",
        "Leeanne|SIMILAR_NAME",
        "23 Feb 2026|DEATH_DATE",
        "the twenty-third of February|DEATH_DATE",
        "nt47qx|ADDRESS",
        "Highfields|ADDRESS",
        "Saint Annes|SCHOOL",
        "at Millbrook|SCHOOL",
        "943 476 5919|REFERENCE",
        "NS/2026/0007|REFERENCE"
      })
  void finds_other_forms(String text, IdentifierKind kind) {
    assertThat(kinds(text)).containsExactly(kind);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Agencies will review this and may act", "On 3 May 2024", "14 September 2019", "24/9/19",
            "4 September 2021",
        "In September 2019 she moved", "In 1961", "a primary school in Northtown",
            "It is not known", "a flat"
      })
  void ignores_ordinary_words_and_other_dates(String text) {
    assertThat(kinds(text)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "Sam Law, the law on consent, 0",
    "Sam Law, Mr Law, 1",
    "April Carter, by April 2027, 0",
    "April Carter, in April, 0",
    "April Carter, in April’s room, 1",
    "April Carter, Carer, 0",
    "April Carter, Cartar, 1",
    "Katie Reed, Ka\u019fe, 1",
    "Katie Reed, Ka5e, 1",
    "Katie Reed, Kane, 0",
    "Christian Reed, Christianity, 0",
    "Zozo; Darren Pocklington, Zozo met Darren, 2"
  })
  void tells_a_name_from_other_words(String names, String text, int matches) {
    assertThat(
            matches(
                new IdentifierSearch(CaseIdentifiers.none().withNames(names)),
                TextBlock.of(TextLocation.BODY, text)))
        .hasSize(matches);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void the_date_of_the_incident_is_a_date_of_death_if_the_subject_died(boolean died) {
    JournalEntry facts =
        CaseScenario.referred()
            .caseFile()
            .journal()
            .get(1)
            .withEvent(
                new ReviewEvent.FactsRecorded(
                    Map.of(
                        "died",
                        new Value.YesNo(died),
                        "incident-on",
                        new Value.Moment(new OnDate(LocalDate.of(2026, 2, 23))))));

    assertThat(CaseIdentifiers.of("", List.of(facts), Map.of(), AnswerMeanings.BUILT_IN).deaths())
        .hasSize(died ? 1 : 0);
  }

  /** The manual lists these limits. */
  @ParameterizedTest
  @ValueSource(strings = {"Z.O.", "Zozo", "Lee", "the school by the canal"})
  void cannot_find_initials_nicknames_or_descriptions(String text) {
    assertThat(kinds(text)).isEmpty();
  }

  @Test
  void reads_a_date_that_a_workbook_stores_as_a_number() throws IOException {
    byte[] file =
        PlantedDocuments.workbook(
            workbook -> {
              CellStyle date = workbook.createCellStyle();
              date.setDataFormat((short) 14);
              Cell cell = workbook.createSheet().createRow(0).createCell(0);
              cell.setCellValue(LocalDate.of(2019, 9, 4));
              cell.setCellStyle(date);
            });
    assertThat(search(PlantedDocuments.EXCEL, file))
        .extracting(IdentifierMatch::kind)
        .containsExactly(IdentifierKind.BIRTH_DATE);
  }

  @Test
  void reports_a_scanned_page() throws IOException {
    byte[] scan =
        PlantedDocuments.pdf(
            pdf -> {
              try (PDPageContentStream page = new PDPageContentStream(pdf, pdf.getPage(0))) {
                page.drawImage(
                    LosslessFactory.createFromImage(
                        pdf, new BufferedImage(9, 9, BufferedImage.TYPE_INT_RGB)),
                    0,
                    0);
              }
            });
    assertThat(unchecked(PlantedDocuments.PDF, scan))
        .containsOnly(UncheckedKind.SCANNED_PAGE, UncheckedKind.PICTURE);
  }

  @Test
  void reports_pictures_embedded_objects_and_files_that_cannot_be_read() throws IOException {
    String word = PlantedDocuments.WORD;
    byte[] junk = "not a document".getBytes(StandardCharsets.UTF_8);
    assertThat(unchecked(word, PlantedDocuments.zip("word/media/image1.png", "x")))
        .containsOnly(UncheckedKind.PICTURE);
    assertThat(unchecked(word, PlantedDocuments.zip("word/embeddings/a.xlsx", "x")))
        .containsOnly(UncheckedKind.EMBEDDED_OBJECT);
    assertThat(unchecked(word, PlantedDocuments.zip("word/document.xml", "<p>cut off")))
        .containsOnly(UncheckedKind.UNREADABLE_PART);
    assertThat(unchecked("image/png", junk)).containsOnly(UncheckedKind.PICTURE);
    for (String type :
        List.of(word, PlantedDocuments.PDF, "application/x-ole-storage", "application/rtf")) {
      assertThat(unchecked(type, junk)).as(type).containsOnly(UncheckedKind.UNREADABLE_FILE);
    }
  }

  @Test
  void reports_nothing_unchecked_in_a_document_of_text_alone() throws IOException {
    assertThat(unchecked(PlantedDocuments.WORD, PlantedDocuments.word(document -> {}))).isEmpty();
    assertThat(
            unchecked(
                PlantedDocuments.PDF,
                PlantedDocuments.pdf(pdf -> PlantedDocuments.write(pdf, "Child A", 100, false))))
        .isEmpty();
  }

  private static Set<UncheckedKind> unchecked(String type, byte[] file) {
    return TextInspector.inspect(type, file).unchecked().keySet();
  }

  private static List<IdentifierMatch> matches(IdentifierSearch search, TextBlock block) {
    return Hit.withoutOverlaps(search.in(new IndexedText(block.text()))).stream()
        .flatMap(hit -> hit.describe(block).stream())
        .toList();
  }
}
