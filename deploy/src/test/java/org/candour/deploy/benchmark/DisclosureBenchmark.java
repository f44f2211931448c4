package org.candour.deploy.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.api.cases.CaseCommandParser;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.disclosure.DisclosureCheck;
import org.candour.application.common.disclosure.SearchScope;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.deploy.demo.DemoFixture;
import org.candour.document.read.inspect.InspectedText;
import org.candour.document.read.inspect.TextBlock;
import org.candour.document.read.upload.UploadReader;
import org.candour.document.worker.FileContent;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PdfPrinter;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Times the disclosure check of a 100-page PDF against 1,000 cases. Run by {@code deploy/measure
 * disclosure}.
 */
@DisplayName("Benchmark of the disclosure check")
@EnabledIfSystemProperty(named = "candour.measure", matches = "true")
class DisclosureBenchmark {
  private static final int CASES = 1_000;
  private static final int WORDS = 70_500;
  private static final List<String> FIRST_NAMES =
      List.of(
          "Will May April Grace Hope Mark Rose Sam Amir Zofia Kwame Olivia Noah Isla Leo Ava Jack Mia Ivy Finn Aisha Dean Joy Max Summer"
              .split(" "));
  private static final List<String> SURNAMES =
      List.of(
          ("Young Law Page Long Day Hill Wood Green Price Case Best Cook Field Ward Bell King Lane Park Read Short Smith Jones Khan Patel"
                  + " Nowak Okafor Murphy Evans Hughes Singh Begum Taylor Clarke Morgan Lewis Scott Adams Shaw Ali Chen")
              .split(" "));

  @Test
  void a_long_report_against_a_thousand_cases() throws Exception {
    try (DemoFixture demo = DemoFixture.copyOf("mk-together")) {
      TenantUser unit =
          new TenantUser(new PartnershipId("mk-together"), new PersonId("grace-adeyemi"));
      Framework framework =
          demo.casework.partnerships().resolveCaller(unit).orElseThrow().framework();
      for (int number = 0; number < CASES; number++) {
        StoreBenchmarkFixture.done(
            demo.casework
                .cases()
                .refer(
                    unit,
                    CaseCommandParser.referral(referral(number), framework),
                    CommandOptions.now()));
      }
      byte[] report = report();
      for (String run :
          List.of(
              "first, starting a worker and reading every case", "again, with the cases cached")) {
        long begin = System.nanoTime();
        InspectedText text =
            new UploadReader("mk-together").storedText(FileContent.of(report), "application/pdf");
        long read = System.nanoTime();
        List<String> texts = text.blocks().stream().map(TextBlock::text).toList();
        List<DisclosureCheck.Matches> matches =
            demo.casework
                .cases()
                .queries()
                .read(
                    unit,
                    request ->
                        new DisclosureCheck(request)
                            .search(
                                texts,
                                SearchScope.ofPublic(
                                    CaseIdentifiers.none().withNames("Zofia Okafor"))))
                .orElseThrow();
        List<String> found =
            IntStream.range(0, texts.size())
                .boxed()
                .flatMap(i -> matches.get(i).shown().stream().map(hit -> hit.in(texts.get(i))))
                .toList();
        System.out.printf(
            "%s: %d pages read in %d ms, searched in %d ms; matches: %s%n",
            run,
            text.blocks().stream().mapToInt(TextBlock::pageNumber).max().orElse(0),
            (read - begin) / 1_000_000,
            (System.nanoTime() - read) / 1_000_000,
            found);
        assertThat(found).contains("Kwame Nowak");
      }
    }
  }

  private static JsonRequest referral(int number) {
    ObjectNode json =
        new ObjectMapper()
            .createObjectNode()
            .put("type", "child-rapid-review")
            .put("agency", "mkcc");
    String surname = SURNAMES.get(number / FIRST_NAMES.size());
    json.putObject("facts")
        .put("subject", "child")
        .put("subject-name", FIRST_NAMES.get(number % FIRST_NAMES.size()) + " " + surname)
        .put("born", LocalDate.of(2010, 1, 1).plusDays(5L * number).toString());
    json.putObject("answers").put("reason", "The child was injured at home. ".repeat(100));
    return JsonRequest.of(json);
  }

  /** The manual is long English prose about safeguarding. One name is planted at its end. */
  private static byte[] report() throws IOException {
    List<String> words = new ArrayList<>();
    try (Stream<Path> pages = Files.list(Path.of("../platform-core/docs"))) {
      for (Path page : pages.sorted().toList()) {
        words.addAll(
            List.of(Files.readString(page).replaceAll("(?s)```.*?```|[|`*#]", "").split("\\s+")));
      }
    }
    List<Passage> passages = new ArrayList<>();
    for (int start = 0; start < WORDS; start += 100) {
      passages.add(
          new Passage.Words(
              IntStream.range(start, start + 100)
                  .mapToObj(i -> words.get(i % words.size()))
                  .collect(Collectors.joining(" "))));
    }
    passages.add(new Passage.Words("Kwame Nowak was not seen alone."));
    ByteArrayOutputStream pdf = new ByteArrayOutputStream();
    new PdfPrinter()
        .print(
            new GeneratedPaper(
                "A long report", "OFFICIAL", passages, "Report", Optional.empty(), List.of()),
            pdf);
    return pdf.toByteArray();
  }
}
