paths:
  /partnerships/{partnership}/frameworks:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listFrameworks
      tags: [partnerships]
      summary: List the published framework versions
      responses:
        "200":
          description: Oldest first.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/FrameworkVersions" }
  /partnerships/{partnership}/frameworks/{version}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a published version.
        schema: { type: string, example: "1" }
    get:
      operationId: getFramework
      tags: [partnerships]
      summary: Get a framework version with its published text
      responses:
        "200":
          description: The version and its YAML text.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Framework" }
  /partnerships/{partnership}/frameworks/trial:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: validateFramework
      tags: [partnerships]
      summary: Validate a framework and run its examples (dry run)
      description: |
        Validates the document as for publishing and runs each example. Nothing is stored. The response lists every
        validation error with its location, and the result of every example. A failing example does not fail the
        request.
      requestBody:
        required: true
        content:
          application/yaml:
            schema: { type: string, description: "A framework in YAML, at most 1 MB." }
      responses:
        "200":
          description: The validation errors and the result of each example.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Trial" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/frameworks/trial/cases:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: startTextDryRun
      tags: [policy]
      summary: Start a dry run of a policy text on all live cases
      description: |
        Business unit only; 404 for others. As in a proposal, the text is first merged with the changes in versions
        published since its base version. Runs in the background: poll the same URL until `state` is no longer
        `running`. No case is changed and no draft is created. The caller's next dry run replaces this one.
      requestBody:
        required: true
        content:
          application/yaml:
            schema: { type: string, description: "The whole document in YAML, at most 1 MB." }
      responses:
        "202":
          description: The background job has started.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/RunningCases" }
        "400": { $ref: "#/components/responses/BadInput" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "429": { $ref: "#/components/responses/TooOften" }
    get:
      operationId: getTextDryRun
      tags: [policy]
      summary: Get the dry run results for the caller's policy text
      responses:
        "200":
          description: The progress and results.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/RunningCases" }
  /partnerships/{partnership}/frameworks/{version}/trial:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a published version.
        schema: { type: string, example: "1" }
    post:
      operationId: runFrameworkExamples
      tags: [partnerships]
      summary: Run examples against a published version (dry run)
      requestBody:
        required: true
        content:
          application/yaml:
            schema: { type: string, description: "A document with partnership and examples, at most 1 MB." }
      responses:
        "200":
          description: The validation errors and the result of each example.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Trial" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/frameworks/{version}/policy:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a published version.
        schema: { type: string, example: "1" }
    get:
      operationId: getPolicy
      tags: [partnerships]
      summary: Get a framework version in plain English
      description: |
        Describes the rules that the service applies, for readers who know the partnership's documents. Each statement
        appears under its rule, with the rule's wording, source and level, and the interpretation used where the
        document is unclear. Returns JSON, or Markdown if `Accept` requests `text/markdown`.
      responses:
        "200":
          description: The policy in plain English.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Policy" }
            text/markdown:
              schema: { type: string }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/frameworks/{version}/policy/search:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a published version.
        schema: { type: string, example: "1" }
    get:
      operationId: searchPolicy
      tags: [partnerships]
      summary: Search a framework version's plain-English text
      parameters:
        - name: q
          in: query
          description: The words to find. A section matches if it has all of them.
          schema: { type: string, example: quorum }
      responses:
        "200":
          description: The matching sections, the best first.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PolicyMatches" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/frameworks/{version}/pathways:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a published version.
        schema: { type: string, example: "1" }
    get:
      operationId: getPathways
      tags: [partnerships]
      summary: List each review type's steps, with the due dates of a case referred today
      responses:
        "200":
          description: The pathways. To change one, write the draft's text.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Pathways" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/frameworks/{version}/cases:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a published version.
        schema: { type: string, example: "2" }
    post:
      operationId: startFrameworkDryRun
      tags: [partnerships]
      summary: Start a dry run of a version on all live cases
      description: |
        For the business unit and those asked to approve the version; 404 for others. Runs in the background: poll the
        same URL until `state` is no longer `running`. No case is changed.
      responses:
        "202":
          description: The background job has started.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/RunningCases" }
        "429": { $ref: "#/components/responses/TooOften" }
    get:
      operationId: getFrameworkDryRun
      tags: [partnerships]
      summary: Get the dry run results for a version
      description: |
        For the business unit, scrutineers and those asked to approve the version; 404 for others, or if there has been
        no dry run. All cases are counted.
        Cases that the caller cannot access are counted in `others` and not listed.
      responses:
        "200":
          description: The progress and results.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/RunningCases" }
  /partnerships/{partnership}/frameworks/{version}/cases/stop:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a published version.
        schema: { type: string, example: "2" }
    post:
      operationId: cancelFrameworkDryRun
      tags: [partnerships]
      summary: Stop a dry run and keep the results so far
      responses:
        "200":
          description: The progress when the job stopped.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/RunningCases" }
  /partnerships/{partnership}/frameworks/{version}/moves:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a published version.
        schema: { type: string, example: "2" }
    post:
      operationId: moveCases
      tags: [partnerships]
      summary: Migrate live cases to the version in force
      description: |
        Business unit only, after a dry run of the version on the live cases. Cases are migrated one at a time in the
        background, each by its own journal entry. Earlier entries are not re-evaluated under the new version.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/CasesToMove" }
            examples:
              two:
                summary: Two cases
                value: { cases: [KE-2026-0007, KE-2026-0012] }
              all:
                summary: All eligible cases
                value: {}
      responses:
        "202":
          description: The background job has started.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Moves" }
        "400": { $ref: "#/components/responses/BadInput" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
    get:
      operationId: getMoves
      tags: [partnerships]
      summary: Get the progress of a case migration
      description: Business unit and scrutineers only; 404 for others.
      responses:
        "200":
          description: The most recent migration to this version.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Moves" }
  /partnerships/{partnership}/frameworks/{version}/moves/stop:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a published version.
        schema: { type: string, example: "2" }
    post:
      operationId: cancelCaseMove
      tags: [partnerships]
      summary: Stop a case migration, leaving the remaining cases on their version
      responses:
        "200":
          description: The progress when the job stopped.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Moves" }
  /partnerships/{partnership}/drafts:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listDrafts
      tags: [policy]
      summary: List the policy drafts
      responses:
        "200":
          description: Newest first. Empty unless the caller writes, approves or scrutinises drafts.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Drafts" }
    post:
      operationId: createDraft
      tags: [policy]
      summary: Create a draft (only one can be open at a time)
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/NewDraft" }
            example: {}
      responses:
        "201":
          description: The draft with its text.
          headers:
            Location: { description: The path of the draft., schema: { type: string } }
            ETag: { $ref: "#/components/headers/ETag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Draft" }
        "400": { $ref: "#/components/responses/BadInput" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/drafts/{draft}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/draft"
    get:
      operationId: getDraft
      tags: [policy]
      summary: Get a draft with its text, validation errors and revisions
      responses:
        "200": { $ref: "#/components/responses/DraftNow" }
        "429": { $ref: "#/components/responses/TooOften" }
    post:
      operationId: actOnDraft
      tags: [policy]
      summary: Undo a change, answer questions, merge organisations, or set aside, resume, update or delete a draft
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/DraftAct" }
            example: { do: undo, revision: 3 }
      responses:
        "200": { $ref: "#/components/responses/DraftNow" }
        "400": { $ref: "#/components/responses/BadInput" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "412": { $ref: "#/components/responses/DraftChanged" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/drafts/{draft}/review:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/draft"
    get:
      operationId: reviewDraft
      tags: [policy]
      summary: Get a draft's changes and the questions for its author
      description: Runs the draft's examples. The lists are empty while the draft has validation errors.
      responses:
        "200":
          description: The changes and open questions. Answer them with the draft operation `answer`.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DraftReview" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/drafts/{draft}/text:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/draft"
    put:
      operationId: saveDraftText
      tags: [policy]
      summary: Save the text of a draft
      description: |
        Send the ETag of the revision that the text is based on. Changes saved by others since then are merged. If
        both changed the same part, nothing is saved and the response identifies the conflict.
      parameters:
        - $ref: "#/components/parameters/ifMatch"
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/yaml:
            schema: { type: string, description: "The whole document in YAML, at most 1 MB." }
      responses:
        "200": { $ref: "#/components/responses/DraftNow" }
        "400": { $ref: "#/components/responses/BadInput" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "412": { $ref: "#/components/responses/DraftChanged" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "428": { $ref: "#/components/responses/TagNeeded" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/drafts/{draft}/examples:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/draft"
    put:
      operationId: saveDraftExamples
      tags: [policy]
      summary: Save the examples of a draft
      description: |
        Send the ETag of the revision that the text is based on. Changes saved by others since then are merged. If
        both changed the same part, nothing is saved and the response identifies the conflict.
      parameters:
        - $ref: "#/components/parameters/ifMatch"
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/yaml:
            schema: { type: string, description: "The whole document in YAML, at most 1 MB." }
      responses:
        "200": { $ref: "#/components/responses/DraftNow" }
        "400": { $ref: "#/components/responses/BadInput" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "412": { $ref: "#/components/responses/DraftChanged" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "428": { $ref: "#/components/responses/TagNeeded" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/drafts/{draft}/trial:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/draft"
    post:
      operationId: startDraftDryRun
      tags: [policy]
      summary: Start a dry run of a draft on all live cases
      description: |
        Business unit only; 404 for others. Runs in the background: poll the same URL until `state` is no longer
        `running`. No case is changed. `sha256` is the hash of the text being tested. A draft with validation errors
        is not run on any case.
      responses:
        "202":
          description: The background job has started.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/RunningCases" }
        "429": { $ref: "#/components/responses/TooOften" }
    get:
      operationId: getDraftDryRun
      tags: [policy]
      summary: Get the dry run results for a draft
      responses:
        "200":
          description: The progress and results.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/RunningCases" }
  /partnerships/{partnership}/drafts/{draft}/proposal:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/draft"
    post:
      operationId: submitDraft
      tags: [policy]
      summary: Submit a draft for approval as the next version
      description: |
        Writes the version number, start date and change summary into the text, and runs every example. A draft with
        validation errors or failing examples is refused, and the response lists them all.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/DraftSent" }
            example: { revision: 4, inForceFrom: "2026-04-01", summary: The quorum gains the health partner. }
      responses:
        "200":
          description: The current status of the version.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PolicyVersion" }
        "400": { $ref: "#/components/responses/BadInput" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/proposals:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: proposePolicyText
      tags: [policy]
      summary: Submit a policy text for approval as the next version
      description: |
        The text is merged into the version in force up to its start date, preserving changes published since its base
        version. The base is taken from its `version`, or inferred from the text. Unless `undoes` is true, a text that
        would revert changes is refused, with each affected sentence. A refused proposal stores nothing.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ProposedText" }
            example: { text: "partnership: kent ...", inForceFrom: "2026-04-01", summary: The quorum gains the health partner. }
      responses:
        "200":
          description: The current status of the version.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PolicyVersion" }
        "400": { $ref: "#/components/responses/BadInput" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/proposals/{version}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a version.
        schema: { type: string, example: "3" }
    get:
      operationId: getProposal
      tags: [policy]
      summary: Get a version and its approval status
      responses:
        "200":
          description: The version, with the hash of the text that is to be approved.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PolicyVersion" }
  /partnerships/{partnership}/proposals/{version}/changes:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a version.
        schema: { type: string, example: "3" }
    get:
      operationId: getProposalChanges
      tags: [policy]
      summary: Get what a version changes, riskiest first
      responses:
        "200":
          description: The changes since the version before it. There are no questions.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DraftReview" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/proposals/{version}/answer:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a version.
        schema: { type: string, example: "3" }
    post:
      operationId: answerProposal
      tags: [policy]
      summary: Approve a proposed text, or return it with a reason
      description: |
        The approver must not have contributed to the text. They are the approver named by the version in force, or
        otherwise another member of the business unit. The service cannot tell whether two accounts belong to one
        person, so it flags an approval made under a contributor's name.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ProposalAnswer" }
            example: { answer: approve, sha256: 0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f }
      responses:
        "200":
          description: The current status of the version.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PolicyVersion" }
        "400": { $ref: "#/components/responses/BadInput" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/policy/readings:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: confirmInterpretation
      tags: [policy]
      summary: Confirm the interpretation of a rule in the policy in force
      description: |
        Where a source is unclear, the rule states its interpretation (`assumed`). The business unit confirms it, and
        the partnership journal records who did so and when. Confirming again changes nothing.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ConfirmedReading" }
            example: { rule: NC-12 }
      responses:
        "200":
          description: The version that contains the interpretation.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PolicyVersion" }
        "400": { $ref: "#/components/responses/BadInput" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/policy/update:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getPolicyUpdate
      tags: [policy]
      summary: Get the available update to the bundled framework, with its differences
      description: >
        Upgrading the service never changes a policy. To apply the update, create a draft with `bundled` and submit it
        for approval. For users who write, approve or scrutinise drafts.
      responses:
        "200":
          description: The update, if there is one.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PolicyUpdate" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/templates:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listTemplates
      tags: [policy]
      summary: List the bundled templates
      description: A template can be used to start a draft, or compared with a version.
      responses:
        "200":
          description: The template that the partnership started from is listed first.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PolicyTemplates" }
  /partnerships/{partnership}/templates/{template}/comparison:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: template
        in: path
        required: true
        description: A template id from the template list.
        schema: { type: string, example: children }
    get:
      operationId: compareWithTemplate
      tags: [policy]
      summary: Compare a version with a template, sentence by sentence
      description: The partnership's name, region and date are inserted into the template first.
      parameters:
        - name: version
          in: query
          description: The version number. Defaults to the version in force.
          schema: { type: integer, minimum: 1 }
      responses:
        "200":
          description: Each sentence that differs, in the template and in the version.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/TemplateCompared" }
        "400": { $ref: "#/components/responses/BadInput" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/frameworks/{version}/withdrawal:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a version.
        schema: { type: string, example: "3" }
    post:
      operationId: withdrawFramework
      tags: [policy]
      summary: Withdraw a version before it takes effect
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/Withdrawal" }
            example: { reason: The agencies need more time. }
      responses:
        "200":
          description: The current status of the version.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PolicyVersion" }
        "400": { $ref: "#/components/responses/BadInput" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/frameworks/{version}/comparison:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a version.
        schema: { type: string, example: "3" }
    get:
      operationId: compareFrameworks
      tags: [policy]
      summary: Compare two versions, sentence by sentence
      parameters:
        - name: with
          in: query
          description: The number of the other version. Defaults to the version that this one changes.
          schema: { type: integer, minimum: 1 }
      responses:
        "200":
          description: Each sentence that differs, before and after.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/VersionsCompared" }
        "400": { $ref: "#/components/responses/BadInput" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/closure-days:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listClosureDays
      tags: [people]
      summary: List the partnership's non-working days and the next year's bank holidays
      description: Users outside the business unit see only the closures in effect, not pending ones.
      responses:
        "200":
          description: The closures, in the order they were entered.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ClosureDays" }
    post:
      operationId: addClosureDays
      tags: [people]
      summary: Add a non-working day or period
      description: |
        Business unit only. Recorded in the partnership journal. Working-day limits then skip these days, and the
        deadlines of all open cases are recalculated within seconds. Past days take effect only after a second person
        approves.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/DaysToClose" }
            example: { from: "2026-12-24", until: "2026-12-31", name: "Office closed at Christmas" }
      responses:
        "200":
          description: The updated non-working days.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ClosureDays" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/closure-days/preview:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: previewClosureDays
      tags: [people]
      summary: Preview the deadlines that a closure would move
      description: Business unit only. Nothing is stored.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/DaysToClose" }
            example: { from: "2026-12-24", until: "2026-12-31", name: "Office closed at Christmas" }
      responses:
        "200":
          description: Each deadline that would change, in the cases that the caller can access.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ForetoldDates" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/closure-days/{place}/preview:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: place
        in: path
        required: true
        description: The sequence number of the closure's entry.
        schema: { type: integer, format: int64, minimum: 1 }
    get:
      operationId: previewClosure
      tags: [people]
      summary: Preview the deadlines moved by approving a closure's pending change, or else by withdrawing the closure
      description: Business unit only. Nothing is stored.
      responses:
        "200":
          description: Each deadline that would change, in the cases that the caller can access.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ForetoldDates" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/closure-days/{place}/withdrawal:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: place
        in: path
        required: true
        description: The sequence number of the closure's entry.
        schema: { type: integer, format: int64, minimum: 1 }
    post:
      operationId: withdrawClosureDays
      tags: [people]
      summary: Withdraw a closure
      description: |
        Business unit only. If the days are in the past, or a task would no longer be overdue, the withdrawal takes
        effect only after a second person approves.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/DaysToOpen" }
      responses:
        "200":
          description: The updated non-working days.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ClosureDays" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/closure-days/{place}/answer:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: place
        in: path
        required: true
        description: The sequence number of the pending entry, from `asked`.
        schema: { type: integer, format: int64, minimum: 1 }
    post:
      operationId: answerClosureDays
      tags: [people]
      summary: Approve or reject a pending change, or cancel your own
      description: Business unit only. Users cannot approve their own entries.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/SecondAnswer" }
      responses:
        "200":
          description: The updated non-working days.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ClosureDays" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }

components:
  schemas:
    DaysToClose:
      type: object
      required: [from, name]
      additionalProperties: false
      properties:
        from: { $ref: "#/components/schemas/GivenDay" }
        until: { $ref: "#/components/schemas/GivenDay" }
        name: { type: string, maxLength: 60, description: "A short reason, visible to all users. It cannot be erased, so do not include names." }
    DaysToOpen:
      type: object
      required: [reason]
      additionalProperties: false
      properties:
        reason: { type: string, maxLength: 20000, description: The reason for making these working days again. }
    SecondAnswer:
      type: object
      additionalProperties: false
      properties:
        agrees: { type: boolean, default: false }
        reason: { type: string, maxLength: 20000, description: "The reason, if the caller does not approve." }
    ClosureDays:
      x-record: org.candour.api.policy.calendar.ClosuresResponse
      properties:
        manages: { description: Whether the caller may add and withdraw closures. }
        holidaysKnownUntil: { description: "The date up to which bank holidays are published. Later deadlines are provisional." }
    Closure:
      x-record: org.candour.api.policy.calendar.ClosuresResponse$ClosureResponse
      properties:
        place: { description: "The sequence number of its entry in the partnership journal." }
        until: { description: The last day. }
        state:
          description: "`to-close` and `to-open` await a second person's approval. Until then the days keep their previous status."
        asked: { description: The sequence number of the entry that awaits approval. }
    BankHoliday:
      x-record: org.candour.api.policy.calendar.ClosuresResponse$Holiday
    ForetoldDates:
      x-record: org.candour.api.policy.calendar.ClosureImpactResponse
      properties:
        opens: { description: Whether the days would become working days again. }
        second: { description: Whether a second person must approve. }
        cases: { description: The number of open cases checked. }
        outOfOrder: { description: "Steps that would be due later than a step that depends on them." }
    OutOfOrder:
      x-record: org.candour.api.policy.calendar.ClosureImpactResponse$OutOfOrderResponse
      properties:
        review: { description: Empty for case duties. }
        step: { description: The prerequisite step. }
        nextStep: { description: "The dependent step, which would be due sooner." }
        thenBefore: { description: "The instant at which the prerequisite step would become overdue." }
        nextBefore: { description: "The instant at which the dependent step would become overdue." }
        says: { description: "A human-readable description of the conflict." }
    MovedDate:
      x-record: org.candour.api.policy.calendar.ClosureImpactResponse$Moved
      properties:
        review: { description: Empty for a case duty. }
        byLaw: { description: "Whether the rule cites a law. The partnership must confirm whether closures move such a limit." }
        dueBefore: { description: "The instant at which the step currently becomes overdue. Absent if nothing is due." }
        thenBefore: { description: "The instant at which it would become overdue after the change. Absent if nothing would be due." }
    Pathways:
      x-record: org.candour.api.policy.PathwaysResponse
    PathwayOutline:
      x-record: org.candour.api.policy.PathwaysResponse$PathwayOutline
      properties:
        type: { description: The id of the review type; empty for the duties of every case. }
    PathwayStepOutline:
      x-record: org.candour.api.policy.PathwaysResponse$PathwayStepOutline
      properties:
        deadline: { description: The time limits in words. }
        after: { description: "The steps that it waits for, each as `step` or `step=outcome`." }
        sampleDue: { description: "The last working day that meets its deadline, if earlier steps are completed on theirs. Not given if it counts from an undated step." }
        unreachable: { description: Why some or all cases never reach it. }
    PolicyMatches:
      x-record: org.candour.api.policy.PolicyResource$PolicySearchResponse
    PolicyMatch:
      x-record: org.candour.config.prose.PolicySearch$Result
      properties:
        section: { description: The id of a chapter or glossary. }
        within: { description: The title of the chapter that contains it; empty at the top level. }
        rule: { description: The id of the rule that matches best. }
    RunningCases:
      x-record: org.candour.api.policy.CaseDryRunResponse
      properties:
        sha256: { description: "The hex SHA-256 of the text tested." }
        by: { description: The name of the user who started the dry run. }
        cases: { description: The number of live cases. }
        done: { description: The number of cases processed. }
        there: { description: The number of cases that already use this version. }
        same: { description: The number of cases that would be unaffected. }
        others: { description: "The number of cases that would change or could not migrate, and that the caller cannot access." }
        changes:
          type: array
          description: The differences. First come the cases that could not reach a quorum unless they move, and then those in which a step is due at once, which are marked `overdue`.
          items:
            type: object
            required: [kind, says, review, step, rule, overdue, cases, unnamed]
            additionalProperties: false
            properties:
              kind:
                type: string
                enum: [sooner, later, dated, undated, owed-by-others, comes, goes, again, done-and-gone, form, procedure, time-limit, panel, quorum, no-quorum]
              says: { type: string, description: A description of the difference. }
              review: { type: string, description: The name of the review type. Empty for a case duty. }
              step: { type: string, description: The step's name. }
              rule: { type: string }
              owes: { type: string, description: "The new owner, if the owner changes." }
              by: { type: string, description: "How far the due date moves, in the unit of its limit. For `quorum` it is the new quorum, and for `no-quorum` the positions that are removed.", example: 1 working day }
              overdue: { type: boolean, description: Whether the change makes the step overdue. }
              cases:
                type: array
                items:
                  type: object
                  required: [reference]
                  additionalProperties: false
                  properties:
                    reference: { type: string }
                    from: { type: string, format: date, description: The current due date. }
                    to: { type: string, format: date, description: The due date under the tested version. }
              unnamed:
                type: array
                description: "Cases that the caller cannot access, grouped by due date. Shown to users asked to approve the tested text."
                items:
                  type: object
                  required: [cases]
                  additionalProperties: false
                  properties:
                    cases: { type: integer, description: The number of cases. }
                    from: { type: string, format: date, description: The current due date. }
                    to: { type: string, format: date, description: The due date under the tested version. }
        staying:
          type: array
          description: The reasons why cases cannot migrate now.
          items:
            type: object
            required: [says, cases, unnamed]
            additionalProperties: false
            properties:
              says: { type: string }
              remedy: { type: string }
              cases: { type: array, items: { type: string } }
              unnamed: { type: integer, description: "The number of other such cases. Shown to users asked to approve the tested text." }
    CasesToMove:
      type: object
      additionalProperties: false
      properties:
        cases: { type: array, maxItems: 100, items: { type: string }, description: "Case references. If there are none, all eligible cases are migrated." }
    Moves:
      x-record: org.candour.api.policy.CaseMigrationResponse
      properties:
        by: { description: The name of the user who started the migration. Absent if none has been started. }
        startedAt: { description: Absent if no migration has been started. }
        stopped: { description: The number of cases still waiting when the migration was stopped. }
        refused: { description: The number of cases that could not migrate and keep their version. }
        staying:
          type: array
          description: The cases that could not migrate and that the caller can access.
          items:
            type: object
            required: [reference, why]
            additionalProperties: false
            properties:
              reference: { type: string }
              why: { type: string }
    FrameworkVersions:
      x-record: org.candour.api.policy.FrameworksResource$Versions
    FrameworkVersion:
      x-record: org.candour.api.policy.FrameworksResource$Version
      properties:
        inForce: { description: Whether this version is in force today. }
        changes: { description: "The change summary, for the version in force." }
        sha256: { description: "The hex SHA-256 of the published text." }
    Framework:
      x-record: org.candour.api.policy.FrameworksResource$Published
      properties:
        text: { description: "The published YAML." }
    Policy:
      x-record: org.candour.api.policy.PolicyResponse
      properties:
        partnership: { description: The partnership's name. }
    PolicyGlossary:
      x-record: org.candour.api.policy.PolicyResponse$GlossaryResponse
    PolicyTerm:
      x-record: org.candour.api.policy.PolicyResponse$TermResponse
      properties:
        reading: { description: "The interpretation used where the document is unclear, for the partnership to confirm." }
    PolicyChapter:
      x-record: org.candour.api.policy.PolicyResponse$ChapterResponse
      properties:
        id: { description: The same id as on the policy web page. }
    PolicyClause:
      x-record: org.candour.api.policy.PolicyResponse$ClauseResponse
      properties:
        beside: { description: Other rules implemented by the same part of the framework. }
    PolicyStatement:
      x-record: org.candour.api.policy.PolicyResponse$StatementResponse
      properties:
        topic: { description: "The topic, in a word or two." }
        says: { description: "A sentence, or the beginning of one that the parts complete." }
        silent: { description: Whether the statement says that the framework leaves this unset. }
    Saying:
      x-record: org.candour.api.policy.PolicyResponse$SayingResponse
    Trial:
      x-record: org.candour.api.policy.FrameworkCheckResource$Trial
      additionalProperties: true
      properties:
        sound: { description: Whether there are no validation errors and every example passes. }
        warnings:
          description: Non-blocking warnings, reported for a document with no validation errors.
    Defect:
      x-record: org.candour.api.policy.FrameworkCheckResource$DefectResponse
      description: A validation error in the document.
      additionalProperties: true
      properties:
        path: { description: "The dot-separated key path." }
        says: { description: The error message. }
        mend: { description: The suggested fix. }
    ExampleResult:
      x-record: org.candour.api.policy.FrameworkCheckResource$ExampleResponse
      description: The result of one example.
      additionalProperties: true
      properties:
        rules: { description: The rules that the example covers. }
        status: { description: "`not-run` if time ran out before it started. `holds` is then false, although it has not failed." }
        differences: { description: "A sentence for each difference from the expected result." }
    Drafts:
      x-record: org.candour.api.policy.DraftsResource$DraftList
    DraftLine:
      x-record: org.candour.api.policy.DraftResponse$DraftLine
      properties:
        basedOn: { description: The published version that the draft's changes are compared with. }
        revision: { description: The latest revision. }
        left: { description: "For a set-aside draft in the list, why it may be a leftover, such as having been written in one go by an API client." }
    NewDraft:
      type: object
      additionalProperties: false
      properties:
        version: { type: integer, minimum: 1, description: The version to start from. Defaults to the version in force. }
        template: { type: string, description: "A template to start from instead, from `/templates`." }
        bundled: { type: integer, minimum: 1, description: "A bundled version to apply instead, from `/policy/update`." }
    Draft:
      x-record: org.candour.api.policy.DraftResponse
      properties:
        newer: { description: Whether a version has since been published whose changes the draft lacks. }
        withdrawn: { description: "The draft's base version, if it was withdrawn. Its changes stay in the draft until `update` removes them." }
        text: { description: The policy in YAML. }
        examples: { description: The accompanying examples in YAML. Empty if there are none. }
        clashes: { description: "Parts that conflict with another user's changes and prevented the save." }
    DraftSave:
      x-record: org.candour.api.policy.DraftResponse$SaveResponse
      properties:
        undoes: { description: The revision that this one reverts. }
    DraftAct:
      description: A draft operation, selected by `do`.
      oneOf:
        - $ref: "#/components/schemas/UndoChange"
        - $ref: "#/components/schemas/SetDraftAside"
        - $ref: "#/components/schemas/TakeUpDraft"
        - $ref: "#/components/schemas/UpdateDraft"
        - $ref: "#/components/schemas/AnswerDraftQuestions"
        - $ref: "#/components/schemas/MergeOrganisations"
        - $ref: "#/components/schemas/ThrowDraftAway"
      discriminator:
        propertyName: do
        mapping:
          undo: "#/components/schemas/UndoChange"
          set-aside: "#/components/schemas/SetDraftAside"
          take-up: "#/components/schemas/TakeUpDraft"
          update: "#/components/schemas/UpdateDraft"
          answer: "#/components/schemas/AnswerDraftQuestions"
          merge-organisations: "#/components/schemas/MergeOrganisations"
          throw-away: "#/components/schemas/ThrowDraftAway"
    AnswerDraftQuestions:
      description: |
        Answers questions from the draft's review. Answering `yes` to the question `examples` records the new result of each failing
        example, and removes those that cannot run.
      type: object
      required: [do, revision]
      additionalProperties: false
      properties:
        do: { type: string, enum: [answer] }
        revision: { type: integer, minimum: 1, description: The revision that was reviewed. }
        answers:
          type: array
          items:
            type: object
            required: [question]
            additionalProperties: false
            properties:
              question: { type: string }
              choice: { type: string, description: The id of one of the question's choices. }
              text: { type: string, maxLength: 2000, description: The reason or the new wording. }
    MergeOrganisations:
      description: Merges one agency into another, in the policy and its examples.
      type: object
      required: [do, revision, organisation, into]
      additionalProperties: false
      properties:
        do: { type: string, enum: [merge-organisations] }
        revision: { type: integer, minimum: 1, description: The revision to change. }
        organisation: { type: string, description: The id of the agency that is closing. }
        into: { type: string, description: The id of the agency that takes over. }
    DraftReview:
      x-record: org.candour.api.policy.DraftReviewResponse
      properties:
        examplesRepaired: { description: The number of examples that `answer` can update or remove. }
    PolicyChangeLine:
      x-record: org.candour.config.review.ChangeLine
      properties:
        effect: { description: "What it would do to the first 300 live cases if they were moved, or empty." }
        types: { description: "The types of review that share what it changes, such as a panel. Empty if nothing shared changes." }
    NationalRuleDeparture:
      x-record: org.candour.api.policy.DraftReviewResponse$DepartureResponse
      description: A national rule that is weakened or removed. It needs a reason before the draft is sent, unless it only passes to another person or group.
    WordingMismatch:
      x-record: org.candour.api.policy.DraftReviewResponse$MismatchResponse
    DraftQuestion:
      x-record: org.candour.api.policy.DraftReviewResponse$QuestionResponse
      properties:
        question: { description: Its id. }
        textLabel: { description: Present if the answer takes `text`. }
        required: { description: Whether it must be answered before the draft is sent. }
    DraftQuestionChoice:
      x-record: org.candour.config.review.DraftQuestion$Choice
    UndoChange:
      description: Reverts one change.
      type: object
      required: [do, revision]
      additionalProperties: false
      properties:
        do: { type: string, enum: [undo] }
        revision: { type: integer, minimum: 1, description: The revision to revert. }
        upTo: { type: integer, minimum: 1, description: "The draft's latest revision. If given, later changes to the same parts are also reverted." }
    SetDraftAside:
      description: Sets the draft aside for later.
      type: object
      required: [do]
      additionalProperties: false
      properties:
        do: { type: string, enum: [set-aside] }
    ThrowDraftAway:
      description: Deletes a set-aside draft and all its revisions. Returns the draft as it was.
      type: object
      required: [do]
      additionalProperties: false
      properties:
        do: { type: string, enum: [throw-away] }
        revision: { type: integer, minimum: 1, description: "The latest revision that the caller has seen. If given, the draft is not deleted if it has since been edited." }
    TakeUpDraft:
      description: Resumes a draft that was set aside.
      type: object
      required: [do]
      additionalProperties: false
      properties:
        do: { type: string, enum: [take-up] }
    UpdateDraft:
      description: Merges in the changes published since the draft was created.
      type: object
      required: [do]
      additionalProperties: false
      properties:
        do: { type: string, enum: [update] }
        keeps: { type: string, enum: [ours, theirs], description: Which value to keep where the draft and the newer version conflict. }
    DraftSent:
      type: object
      required: [revision, inForceFrom, summary]
      additionalProperties: false
      properties:
        revision: { type: integer, minimum: 1, description: "The revision to submit, which must be the latest." }
        inForceFrom: { type: string, format: date, description: "Tomorrow at the earliest, and not the start date of another version. A partnership with no cases can give today." }
        summary: { type: string, description: A summary of the changes. }
    ProposedText:
      type: object
      required: [text, inForceFrom, summary]
      additionalProperties: false
      properties:
        text: { type: string, description: "The whole policy in YAML, at most 1 MB." }
        examples: { type: string, description: "The accompanying examples in YAML. If omitted, they are unchanged." }
        inForceFrom: { type: string, format: date, description: "Tomorrow at the earliest, and not the start date of another version. A partnership with no cases can give today." }
        summary: { type: string, description: A summary of the changes. }
        undoes: { type: boolean, description: Whether the text may revert changes made by later versions. }
    PolicyVersion:
      x-record: org.candour.api.policy.PolicyVersionResponse
      properties:
        sha256: { description: "The hex SHA-256 of the text, which an approval must quote." }
        approves: { description: Whether the caller may approve it. }
        nobodyApproves: { description: "Guidance for a pending version to which every possible approver has contributed. Absent if an approver is available." }
        noted:
          description: A warning about the approver, or the caller as a possible approver, such as a contributor's account with the same name or email address.
        undoneBy:
          description: Scheduled later versions that would revert this version's changes.
        keptBy:
          description: "Future versions based on this one. They include its changes, which take effect even if this version is withdrawn."
        keeps:
          description: Changes inherited from a base version that was withdrawn.
          allOf: [{ $ref: "#/components/schemas/KeptChanges" }]
    KeptChanges:
      x-record: org.candour.api.policy.PolicyVersionResponse$KeptChanges
      properties:
        version: { description: The related version. }
        inForceFrom: { description: The date from which these changes still take effect. }
    UndoneBy:
      x-record: org.candour.api.policy.PolicyVersionResponse$Undone
      properties:
        changes:
          description: Each sentence that would be reverted.
    ConfirmedReading:
      type: object
      required: [rule]
      additionalProperties: false
      properties:
        rule: { type: string, description: The id of a rule in the version in force that states an interpretation. }
    ProposalAnswer:
      type: object
      required: [answer, sha256]
      additionalProperties: false
      properties:
        answer: { type: string, enum: [approve, return] }
        sha256: { type: string, description: The SHA-256 of the text that the approver read. }
        reason: { type: string, description: "For `return`: the changes required." }
    Withdrawal:
      type: object
      required: [reason]
      additionalProperties: false
      properties:
        reason: { type: string }
    PolicyTemplates:
      x-record: org.candour.api.policy.TemplatesResource$Templates
    PolicyTemplate:
      x-record: org.candour.api.policy.TemplatesResource$Template
      properties:
        template: { description: The template id. }
        says: { description: Who the template is for. }
        begun: { description: Whether the partnership's policy started from this template. }
    PolicyUpdate:
      x-record: org.candour.api.policy.PolicyUpdateResource$UpdateResponse
      description: "`offer` is absent if the policy is up to date or has no bundled framework."
    PolicyUpdateOffer:
      x-record: org.candour.api.policy.PolicyUpdateResource$OfferResponse
      properties:
        bundled: { description: "The number of the bundled version, which is independent of the partnership's own numbers." }
        basedOn: { description: The partnership's version that the draft would change. }
        notes: { description: "The summary of each bundled version that the policy lacks, oldest first." }
    PolicyUpdateConflict:
      x-record: org.candour.api.policy.PolicyUpdateResource$ConflictResponse
      description: A part that both the partnership and the bundled version changed. The draft keeps the partnership's value.
      properties:
        path: { description: "The dot-separated key path. Empty for the whole text." }
        own: { description: Empty where the partnership removed the part. }
        bundled: { description: Empty where the bundled version removes the part. }
    TemplateCompared:
      x-record: org.candour.api.policy.TemplatesResource$TemplateCompared
    VersionsCompared:
      x-record: org.candour.api.policy.FrameworksResource$Compared
      properties:
        examples: { description: "A sentence for each change to the examples." }
