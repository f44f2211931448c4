package org.candour.api;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;
import java.util.Map;
import java.util.Set;
import org.candour.api.actions.ActionResource;
import org.candour.api.actions.ActionsResource;
import org.candour.api.calendar.ClosuresResource;
import org.candour.api.callbacks.CallbacksResource;
import org.candour.api.cases.AccessRequestsResource;
import org.candour.api.cases.AccessResource;
import org.candour.api.cases.CasesResource;
import org.candour.api.cases.FindResource;
import org.candour.api.cases.JournalResource;
import org.candour.api.cases.NoticesResource;
import org.candour.api.cases.PaperResource;
import org.candour.api.cases.PartnershipReadingsResource;
import org.candour.api.cases.ReadingsResource;
import org.candour.api.cases.ReferralFormsResource;
import org.candour.api.cases.ReferredBeforeResource;
import org.candour.api.cases.WorkResource;
import org.candour.api.edge.DescriptionDate;
import org.candour.api.edge.Gzip;
import org.candour.api.edge.NoForms;
import org.candour.api.edge.NotStored;
import org.candour.api.edge.SignedInOnly;
import org.candour.api.edge.SizeLimit;
import org.candour.api.edge.TooOftenAnswer;
import org.candour.api.edge.UnknownParameters;
import org.candour.api.files.CaseFilesResource;
import org.candour.api.files.MeetingFilesResource;
import org.candour.api.frameworks.CallerResource;
import org.candour.api.frameworks.DraftTrialResource;
import org.candour.api.frameworks.FrameworksResource;
import org.candour.api.frameworks.MovesResource;
import org.candour.api.frameworks.PartnershipsResource;
import org.candour.api.frameworks.PolicyResource;
import org.candour.api.frameworks.TrialResource;
import org.candour.api.json.JsonBodies;
import org.candour.api.letters.LetterResource;
import org.candour.api.lists.SpreadsheetsResource;
import org.candour.api.meetings.DutiesResource;
import org.candour.api.meetings.MeetingsResource;
import org.candour.api.minutes.MinutesResource;
import org.candour.api.notes.OwnNotesResource;
import org.candour.api.notes.OwnTasksResource;
import org.candour.api.operator.OperatorResource;
import org.candour.api.packs.MeetingPacksResource;
import org.candour.api.packs.ReviewPacksResource;
import org.candour.api.people.JoinResource;
import org.candour.api.people.MailResource;
import org.candour.api.people.PeopleResource;
import org.candour.api.policy.ConfirmedReadingsResource;
import org.candour.api.policy.DraftsResource;
import org.candour.api.policy.PolicyUpdateResource;
import org.candour.api.policy.ProposalsResource;
import org.candour.api.policy.TemplatesResource;
import org.candour.api.policy.TextTrialResource;
import org.candour.api.policy.VersionsResource;
import org.candour.api.problem.EveryException;
import org.candour.api.record.ExportResource;
import org.candour.api.record.HeadsResource;
import org.candour.api.record.KeysResource;
import org.candour.api.record.RefusalsResource;
import org.candour.api.retention.ErasureResource;
import org.candour.api.retention.RetentionResource;
import org.candour.api.returns.AgencyMailsResource;
import org.candour.api.returns.ReturnResource;
import org.candour.api.sandbox.SandboxResource;
import org.candour.api.scrutiny.ComparisonResource;
import org.candour.api.scrutiny.ReviewsResource;
import org.candour.api.scrutiny.SamplesResource;
import org.candour.api.subjectaccess.SubjectAccessResource;
import org.candour.edge.AskedFor;
import org.eclipse.microprofile.auth.LoginConfig;

/**
 * The JAX-RS application for the REST API at {@code /api}.
 *
 * <p>Classes are listed explicitly because two applications share one WAR, and scanning would
 * expose each one's resources in the other.
 */
@ApplicationScoped
@ApplicationPath("/api")
@LoginConfig(authMethod = "MP-JWT", realmName = "candour")
public class ApiApplication extends Application {
  @Override
  public Set<Class<?>> getClasses() {
    return Set.of(
        PartnershipsResource.class,
        OperatorResource.class,
        CallerResource.class,
        FrameworksResource.class,
        TrialResource.class,
        PolicyResource.class,
        DraftsResource.class,
        ProposalsResource.class,
        VersionsResource.class,
        TemplatesResource.class,
        PolicyUpdateResource.class,
        ConfirmedReadingsResource.class,
        SandboxResource.class,
        CasesResource.class,
        ReferralFormsResource.class,
        NoticesResource.class,
        FindResource.class,
        SubjectAccessResource.class,
        ReferredBeforeResource.class,
        AgencyMailsResource.class,
        JournalResource.class,
        AccessResource.class,
        AccessRequestsResource.class,
        ExportResource.class,
        HeadsResource.class,
        KeysResource.class,
        RefusalsResource.class,
        PaperResource.class,
        ReturnResource.class,
        ActionsResource.class,
        ActionResource.class,
        CaseFilesResource.class,
        MeetingFilesResource.class,
        ReviewPacksResource.class,
        MeetingPacksResource.class,
        MinutesResource.class,
        ReadingsResource.class,
        PartnershipReadingsResource.class,
        WorkResource.class,
        SpreadsheetsResource.class,
        LetterResource.class,
        OwnNotesResource.class,
        OwnTasksResource.class,
        MeetingsResource.class,
        ComparisonResource.class,
        ReviewsResource.class,
        SamplesResource.class,
        MovesResource.class,
        DraftTrialResource.class,
        TextTrialResource.class,
        DutiesResource.class,
        ClosuresResource.class,
        MailResource.class,
        CallbacksResource.class,
        RetentionResource.class,
        ErasureResource.class,
        PeopleResource.class,
        JoinResource.class,
        ProblemsResource.class,
        OpenApiResource.class,
        LanguageResource.class,
        JsonBodies.class,
        EveryException.class,
        SignedInOnly.class,
        DescriptionDate.class,
        UnknownParameters.class,
        NoForms.class,
        TooOftenAnswer.class,
        AskedFor.class,
        SizeLimit.class,
        Gzip.class,
        NotStored.class);
  }

  /**
   * Keeps {@code Location} headers relative, so that they do not echo the untrusted {@code Host}
   * header, and disables WADL because the API has an OpenAPI specification.
   */
  @Override
  public Map<String, Object> getProperties() {
    return Map.of(
        "jersey.config.server.headers.location.relative.resolution.disabled",
        true,
        "jersey.config.server.wadl.disableWadl",
        true);
  }
}
