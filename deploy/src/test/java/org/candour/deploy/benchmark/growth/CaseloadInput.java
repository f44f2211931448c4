package org.candour.deploy.benchmark.growth;

import static org.candour.deploy.benchmark.growth.Row.prepared;
import static org.candour.deploy.benchmark.growth.Row.read;
import static org.candour.deploy.benchmark.growth.Row.write;

import java.time.LocalDate;
import java.time.Month;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.candour.application.work.worklist.CaseOrder;
import org.candour.deploy.benchmark.growth.Row.Kind;
import org.candour.domain.time.ReportPeriod;

/** The lists, searches, figures and referrals of a partnership with many cases. */
record CaseloadInput(Partnership partnership, Caseload cases) {
  /** The fewest cases that the first page of a list can show. */
  private static final int LISTED = 3;

  private static final String NO_FURTHER_ACTION = "?figure=outcome-no-further-action";

  static Scenario<CaseloadInput> scenario() {
    return Scenario.of(
        100,
        "cases",
        (partnership, size) -> new CaseloadInput(partnership, new Caseload(partnership, size)),
        Stream.of(work(), lists(), searches(), figures(), referrals())
            .flatMap(List::stream)
            .toList());
  }

  private static List<Row<CaseloadInput>> work() {
    return List.of(
        read("Home, Mine, page", in -> in.namesOpenCases(in.unit().page("/work"))),
        read("Home, Mine, API", in -> in.citesOpenCases(in.unit().get("/home/mine"))),
        read("Home, Team, page", in -> in.namesOpenCases(in.unit().page("/work?list=team"))),
        read("Home, Team, API", in -> in.citesOpenCases(in.unit().get("/home/team"))),
        read(
            "Waiting for others, page",
            in -> in.namesOpenCases(in.unit().page("/waiting?due=all"))),
        read(
            "Waiting for others, API", in -> in.citesOpenCases(in.unit().get("/waiting?due=all"))));
  }

  private static List<Row<CaseloadInput>> lists() {
    return Stream.concat(
            Stream.of(CaseOrder.values())
                .map(
                    order ->
                        Row.<CaseloadInput>read(
                            "case list, by " + order.label().toLowerCase(Locale.UK),
                            in -> in.citesCases(in.unit().page("/cases?sort=" + order.code())))),
            Stream.of(
                Row.<CaseloadInput>read(
                    "case list, API", in -> in.citesCases(in.unit().get("/cases")))))
        .toList();
  }

  private static List<Row<CaseloadInput>> searches() {
    return List.of(
        prepared(
            "search, surname, page",
            Kind.READ,
            in -> in.unit().page("/cases?status=open"),
            (in, form) ->
                in.cases
                    .colleague()
                    .submit(form, "text", in.surname())
                    .holds(in.sought().reference())),
        read("search, surname, API", in -> in.search(in.surname()).holds(in.sought().reference())),
        read("search, common word, API", in -> in.citesCases(in.search(Words.COMMON))),
        prepared(
            "subject access search, page",
            Kind.READ,
            in -> in.unit().page("/subject-access"),
            (in, form) ->
                in.cases
                    .colleague()
                    .submit(form, "names", in.sought().name())
                    .holds(in.sought().reference())),
        read(
            "subject access search, API",
            in ->
                in.cases
                    .colleague()
                    .post(
                        "/subject-access/search", "{'names': ['%s']}".formatted(in.sought().name()))
                    .holds(in.sought().reference())));
  }

  private static List<Row<CaseloadInput>> figures() {
    return List.of(
        read("Overview, page", in -> in.countsTwelveMonths(in.unit().page("/overview"))),
        read(
            "Overview, board member's page",
            in ->
                in.countsTwelveMonths(
                    in.partnership.holder("chief-constable", "tvp").page("/overview"))),
        read("Overview, API", in -> in.countsYear(in.cases.colleague().get("/overview"))),
        prepared(
            "board paper, PDF, page",
            Kind.READ,
            in -> in.unit().page("/overview/paper"),
            (in, form) ->
                in.countsTwelveMonths(in.cases.colleague().submit(form, "format", "pdf"))),
        read(
            "board paper, Word, API",
            in ->
                in.countsTwelveMonths(
                    in.cases.colleague().post("/overview/paper", "{'word': true}"))),
        read("annual report, page", in -> in.countsYear(in.unit().page(in.annualReport()))),
        read(
            "annual report, Word",
            in -> in.countsYear(in.cases.colleague().get(in.annualReport() + "/word"))),
        read(
            "choosing a joint audit, page",
            in ->
                in.partnership
                    .scrutineer()
                    .pageAt("/scrutiny/joint" + NO_FURTHER_ACTION)
                    .holds(in.cases.ended().size() + " cases. The other")),
        read(
            "choosing a joint audit, API",
            in ->
                in.partnership
                    .scrutineer()
                    .getAt("/api/scrutiny/joint-audits" + NO_FURTHER_ACTION)
                    .holds("\"eligible\":" + in.cases.ended().size() + ",")));
  }

  private static List<Row<CaseloadInput>> referrals() {
    return List.of(
        write(
            "referral, four addresses",
            in ->
                in.referral()
                    .withRelatives(in.partnership.words().unique(3))
                    .send(in.cases.colleague())),
        write(
            "referral, hidden address in School Road",
            in -> in.referral().withHiddenRelativeIn("School").send(in.cases.colleague())));
  }

  private User unit() {
    return partnership.unit();
  }

  private Referral referral() {
    return Referral.of(partnership);
  }

  private Case sought() {
    return cases.ended().get(0);
  }

  private String surname() {
    return sought().name().replaceFirst(".* ", "");
  }

  private Answer search(String text) {
    return cases.colleague().post("/find", "{'text': '%s'}".formatted(text));
  }

  private ReportPeriod year() {
    return ReportPeriod.containing(partnership.day(0), Month.APRIL, ReportPeriod.YEAR);
  }

  private String annualReport() {
    return "/reports/annual-safeguarding-report/" + year().id();
  }

  private void namesOpenCases(Answer answer) {
    answer.holdsAtLeast(LISTED, cases.open().stream().map(Case::name).toList());
  }

  private void citesOpenCases(Answer answer) {
    answer.holdsAtLeast(LISTED, cases.open().stream().map(Case::reference).toList());
  }

  private void citesCases(Answer answer) {
    answer.holdsAtLeast(LISTED, cases.all().stream().map(Case::reference).toList());
  }

  private void countsTwelveMonths(Answer answer) {
    counts(answer, partnership.day(0).minusYears(1).plusDays(1));
  }

  private void countsYear(Answer answer) {
    counts(answer, year().first());
  }

  /** Every generated review that has been decided was on time. */
  private void counts(Answer answer, LocalDate first) {
    answer.holds("%1$d of %1$d".formatted(cases.decidedSince(first)));
  }
}
