package org.candour.deploy.crawl;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Turns a GET route into the URLs that name one case, its meeting and their contents. */
record CanaryRoutes(CanaryCase subject) {
  /** Routes about the policy or the service. They take no case, so one scenario reads them. */
  private static final Pattern CASE_INDEPENDENT =
      Pattern.compile(
          "(?!.*\\{partnership}).*|(/api)?/public/.*|.*\\{partnership}/(policy|drafts|frameworks|templates|proposals"
              + "|sandbox|calendar|closure-days|callbacks|refer|referral-forms|document-templates|duties)\\b.*");

  /** The page of one entry, which has the answers that a case's History leaves out. */
  static final String ENTRY_PAGE = "GET /p/{partnership}/cases/{reference}/history/{place}";

  /** The routes that together return everything that is stored, in each of its forms. */
  private static final Set<String> MAIN_CHANNELS =
      Set.of(
          "GET /p/{partnership}/cases/{reference}",
          "GET /p/{partnership}/cases/{reference}/history",
          ENTRY_PAGE,
          "GET /p/{partnership}/overview",
          "getCase",
          "getJournal",
          "getFamily",
          "getContacts",
          "getRecommendations",
          "listSharedNotes",
          "listLogEntries",
          "downloadLogFile",
          "GET /p/{partnership}/cases/{reference}/log",
          "listLearning",
          "checkEvidence",
          "getCaseLearning",
          "getSharedLearning",
          "GET /p/{partnership}/learning/shared/{learningItem}/files/{number}",
          "getBulletinFile",
          "getCommission",
          "listMyReviews",
          "GET /p/{partnership}/cases/{reference}/report",
          "getReviewReport",
          "getPublication",
          "GET /p/{partnership}/cases/{reference}/publication",
          "GET /p/{partnership}/cases/{reference}/reviews/{review}/publication/{step}",
          "GET /p/{partnership}/cases/{reference}/reviews/{review}/publication/{step}/withdraw",
          "listReviewDocuments",
          "exportCase",
          "getAccess",
          "getProtections",
          "getRetentionOfCase",
          "getPaper",
          "getReturn",
          "listCaseFiles",
          "downloadCaseFile",
          "getReviewPack",
          "listPrivateNotes",
          "listActions",
          "getAction",
          "getMeeting",
          "listMeetingFiles",
          "downloadMeetingFile",
          "getMinutes",
          "getMeetingBusiness",
          "listAgendaItemPapers",
          "downloadAgendaItemPaper",
          "listStoredDataOfCase",
          "getPublicReferral",
          "getPastReview",
          "GET /p/{partnership}/groups/{body}",
          "GET /p/{partnership}/reports/{register}/{period}",
          "getPeopleJournal");

  /** Routes about audits, publication and letters to the family. */
  private static final Pattern NOT_IN_MAIN_SCENARIO =
      Pattern.compile(
          "getScrutiny(Audit|Worksheet|Report)\\w*|getAudit(Form|Sheet|Report\\w*)?|getBulletinFile"
              + "|getPublication|getContactLetter|GET /p/.*/(audit|publication|audits/\\{reference}"
              + "|\\{member}/letters|\\{learningItem}/files)(/.*)?");

  /** The query that makes a route show the most, by the end of its path. */
  private static final Map<String, String> QUERIES =
      Map.ofEntries(
          Map.entry("{reference}/parts", "only=facts,steps,next,obligations,meetings,papers,names"),
          Map.entry("{partnership}/actions", "which=all"),
          Map.entry("/actions/file", "which=all"),
          Map.entry("/spreadsheets/actions", "which=all"),
          Map.entry("/letters/agency", "agency={respondent}"),
          Map.entry("{review}/letters/{letter}", "agency={respondent}"),
          Map.entry("/{place}/correct", "field={field}"),
          Map.entry("/retention/people", "person={person}"),
          Map.entry("/people/retention", "who={person}"),
          Map.entry("/people/person", "who={person}"),
          Map.entry("/people/appoint", "who={person}"),
          Map.entry("/people/account", "who={person}"),
          Map.entry("/people/reach", "who={person}"),
          Map.entry("/people/sessions", "who={person}"),
          Map.entry("/scrutiny/joint", "figure=outcome-no-further-action"),
          Map.entry("/comparison", "with=1"));

  /** A body that meets in public, in the partnerships that have it. */
  static final String PUBLIC_BODY = "csp";

  private static final Pattern PARAMETER = Pattern.compile("\\{(\\w+)}");

  static boolean isMainChannel(CrawlEndpoint route) {
    return MAIN_CHANNELS.contains(route.what())
        || route.template().endsWith("/bodies/{body}/business")
        || route.template().contains("{partnership}/scrutiny/audits")
        || route.template().startsWith("/scrutiny/joint");
  }

  /** Whether MK Together's scenario has what the route is about. If not, another scenario has. */
  static boolean isInMainScenario(CrawlEndpoint route) {
    return !NOT_IN_MAIN_SCENARIO.matcher(route.what()).matches();
  }

  static boolean isCaseIndependent(CrawlEndpoint route) {
    return CASE_INDEPENDENT.matcher(route.template()).matches();
  }

  /** Every combination of the values of its parameters; none if the case lacks one of them. */
  List<String> urls(CrawlEndpoint route) {
    String path = route.template();
    String template =
        QUERIES.entrySet().stream()
            .filter(query -> path.endsWith(query.getKey()))
            .map(query -> path + "?" + query.getValue())
            .findFirst()
            .orElse(path);
    List<String> urls = new ArrayList<>(List.of(template));
    if (path.matches(".*\\{meeting}/(public|public-search|business)")) {
      for (String meeting : subject.ids("public meeting")) {
        urls.add(template.replace("{body}", PUBLIC_BODY).replace("{meeting}", meeting));
      }
    }
    if (path.matches(".*\\{reference}(/[a-z-]+)?")) {
      for (String matter : subject.ids("matter")) {
        urls.add(template.replace("{reference}", matter));
      }
    }
    for (String name : PARAMETER.matcher(template).results().map(p -> p.group(1)).toList()) {
      List<String> filled = new ArrayList<>();
      for (String value : values(path, name)) {
        urls.forEach(
            url -> filled.add(url.replace("{" + name + "}", CrawlEndpoint.encoded(value))));
      }
      urls = filled;
    }
    urls.addAll(subject.ids("URL for " + route.what()));
    return urls;
  }

  private List<String> values(String path, String name) {
    if (path.contains("/reports/{register}") && !name.equals("partnership")) {
      return subject.ids("report " + name);
    }
    if (path.contains("/scrutiny/audits/") && (name.equals("reference") || name.equals("place"))) {
      return name.equals("place") ? List.of("1") : subject.ids("scrutiny audit");
    }
    if (path.matches(".*/(refer|reviews/open)/.*")
        && (name.equals("draft") || name.equals("section"))) {
      return List.of(name.equals("draft") ? "0".repeat(26) : "you");
    }
    if (path.contains("{referral}") && name.equals("file")) {
      return subject.ids("referral file");
    }
    if (path.contains("/log/") && name.equals("file")) {
      return subject.ids("log file");
    }
    return switch (name) {
      case "partnership",
          "reference",
          "review",
          "paper",
          "body",
          "item",
          "agency",
          "type",
          "field",
          "person",
          "appointment",
          "document",
          "draft" ->
          subject.ids(name);
      case "respondent" -> subject.ids("agency of " + Role.RESPONDENT);
      case "meeting" ->
          path.matches(".*\\{meeting}(/minutes)?") ? bothMeetings() : subject.ids(name);
      case "step" -> subject.ids(kindOfStep(path));
      case "businessItem", "learningItem", "referral" -> subject.ids(name);
      case "file" ->
          path.contains("{businessItem}")
              ? subject.ids("business paper")
              : subject.ids(path.contains("{meeting}") ? "meeting file" : "case file");
      case "action" -> subject.ids("action").stream().map(number -> "action-" + number).toList();
      case "number" ->
          path.contains("/actions/") && !path.contains("/proposals/")
              ? subject.ids("action")
              : List.of("1");
      case "place" -> places(path);
      case "member" -> List.of("relative-1", "relative-2");
      case "subject" -> subject.ids("audit subject");
      case "joint" -> subject.ids("joint audit");
      case "form" -> List.of("referral");
      case "section" -> List.of(path.contains("/scrutiny/") ? "conclusions" : "analysis");
      case "letter" ->
          path.contains("/contacts/")
              ? List.of("invitation")
              : List.of("national", "agency", "referrer");
      case "proposal" -> List.of("more-time", "colleague");
      case "promise" -> List.of("promise-1");
      case "part" -> subject.ids("item");
      case "act" -> List.of(path.contains("/duties/") ? "do" : "decide");
      case "version" -> List.of("1");
      case "template" -> List.of("children");
      case "register" ->
          subject.ids("matter").isEmpty() ? List.of("board-action-log") : subject.ids(name);
      case "release" -> List.of("0".repeat(26));
      case "pastReview" -> subject.ids("past review");
      case "contents" -> List.of("reviews", "actions");
      case "guide" -> List.of("index");
      case "spot" -> List.of(path.contains("/build/") ? "bodies" : "name");
      case "table" -> List.of("deadlines");
      case "duty" -> List.of("yearly-report");
      case "problem" -> List.of("refused");
      case "opened" -> subject.ids("partnership");
      case "secret" -> List.of("used-already");
      default -> throw unknown(path, name);
    };
  }

  private static String kindOfStep(String path) {
    if (path.contains("/publication/")) {
      return "publishing step";
    }
    if (path.contains("/duties/")) {
      return "case duty";
    }
    return path.contains("/return") ? "return step" : "step";
  }

  private List<String> bothMeetings() {
    List<String> meetings = new ArrayList<>(subject.ids("meeting"));
    meetings.addAll(subject.ids("cancelled meeting"));
    return meetings;
  }

  /** A place is a position in one of several journals, or in a chronology. */
  private List<String> places(String path) {
    if (path.matches(".*\\{place}/(proof|meeting)")) {
      return subject.ids("decision entry");
    } else if (path.contains("/history/{place}/chronology")) {
      return subject.ids("return entry");
    } else if (path.contains("/history/{place}")) {
      return subject.ids("entry");
    } else if (path.contains("/{agency}/proposals/")) {
      return subject.ids("proposal entry");
    } else if (path.contains("{reference}/questions/")) {
      return subject.ids("question entry");
    } else if (path.contains("/referrals/{place}")) {
      return subject.ids("referral entry");
    } else if (path.contains("/samples/")) {
      return subject.ids("sample");
    } else if (path.contains("/arrivals/")) {
      return subject.ids("arrival");
    } else if (path.contains("/files/erase/")) {
      return subject.ids("meeting file entry");
    } else if (path.contains("/people/")) {
      return subject.ids("people entry");
    } else if (path.matches(".*/(chronology|duties|calendar|closure-days)/.*")) {
      return List.of("1");
    }
    throw unknown(path, "place");
  }

  private static IllegalStateException unknown(String path, String name) {
    return new IllegalStateException(
        "The canary test does not know {" + name + "} in " + path + ". Add it to CanaryRoutes.");
  }
}
