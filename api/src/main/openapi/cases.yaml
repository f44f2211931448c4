paths:
  /partnerships/{partnership}/referred-before:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: findEarlierReferrals
      tags: [cases]
      summary: Check whether a person may have been referred before
      description: >
        Send the facts of a referral before making it. Searches the cases that the caller can access for a subject
        with that name and no conflicting date of birth, then for cases that share a family member. The access log of each case found records a search. Maximum
        body size: 256 kB.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ToRefer" }
            example: { facts: { subject-name: "Zoe O'Brien" } }
      responses:
        "200":
          description: The matching cases. Empty if the facts contain no name.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/FoundCases" }
        "400": { $ref: "#/components/responses/BadInput" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/cases:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listCases
      tags: [cases]
      summary: List cases, newest first, or read the change feed
      description: |
        Each response has a cursor, `mark`. Send it as `since` to get up to 100 cases with new entries, and the next
        cursor. While `more` is true, request the next batch immediately. No change is missed, but a case can be
        repeated. `since=0` starts from the first change. If a change of role alters which cases the caller can
        access, the feed lists all of them again.
      parameters:
        - name: since
          in: query
          description: The `mark` of an earlier response, or 0. Cannot be combined with the other parameters.
          schema: { type: string, pattern: "[0-9]{1,18}(-[0-9a-f]{16})?", example: 1042-5f0c1b7e9a3d2468 }
        - name: text
          in: query
          description: Only cases whose reference starts with this text.
          schema: { type: string, default: "" }
        - { name: status, in: query, description: "Only cases with this status: open, concluded, passed-on (to another area) or opened-by-mistake. Any other value gets 400.", schema: { type: string, default: "" } }
        - name: type
          in: query
          description: >-
            The id of a review type. `type`, `stage` and `outcome` must all match one review that the caller reads in full.
            Outside the business unit and scrutiny, at most the newest 200 matching cases are returned.
          schema: { type: string, default: "" }
        - { name: stage, in: query, description: The name of the review's current stage., schema: { type: string, default: "" } }
        - { name: outcome, in: query, description: The id of the option that was decided., schema: { type: string, default: "" } }
        - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of cases.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Cases" }
        "400": { $ref: "#/components/responses/BadInput" }
    post:
      operationId: refer
      tags: [cases]
      summary: Make a referral, creating a case and its first review
      description: "Maximum body size: 256 kB."
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/Referral" }
            example:
              type: child-rapid-review
              agency: council
              facts: { child: true, abuse-or-neglect-known-or-suspected: true, born: "2019-03-04" }
              answers: { summary: A child was seriously injured at home. }
              basis: report
              happened: "2026-01-14"
      responses:
        "201":
          description: The new case. `Location` is its URL.
          headers:
            Location: { schema: { type: string, format: uri-reference }, description: "The path of the case." }
            ETag: { $ref: "#/components/headers/ETag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/CaseFile" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/under-way:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: addReviewUnderWay
      tags: [cases]
      summary: Add a review already under way, with its real dates
      description: "Business unit only. Its steps are flagged `outside`, and no email is sent. Maximum body size: 256 kB."
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ReviewUnderWay" }
            example:
              type: rapid-review
              agency: council
              received: "2026-08-26"
              facts: { person-name: Kieran Maddox }
              steps: [{ step: decision, date: "2026-09-15", outcome: local-review }]
              finishedStages: [Agency returns]
      responses:
        "201":
          description: The new case.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/CaseFile" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/under-way/preview:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: previewReviewUnderWay
      tags: [cases]
      summary: Work out the deadlines of a review already under way, without recording it
      description: "Business unit only. Maximum body size: 256 kB."
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ReviewUnderWay" }
            example:
              type: rapid-review
              agency: council
              received: "2026-08-26"
              facts: { person-name: Kieran Maddox }
              steps: [{ step: decision, date: "2026-09-15", outcome: local-review }]
              finishedStages: [Agency returns]
      responses:
        "200":
          description: The deadlines, and the steps that follow from the outcomes given.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/UnderWayPreview" }
        "400": { $ref: "#/components/responses/BadInput" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
  /partnerships/{partnership}/groups:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listOpenBusiness
      tags: [matters]
      summary: List the open work of each group
      responses:
        "200":
          description: Every group in the policy's order, but a member's own first.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/OpenBusiness" }
  /partnerships/{partnership}/groups/{body}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - { name: body, in: path, required: true, description: The id of a body or role in the list of groups., schema: { type: string } }
    get:
      operationId: getGroupRecords
      tags: [matters]
      summary: Get all of a group's records
      responses:
        "200":
          description: Its open work, registers, minutes and recurring tasks.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/GroupRecords" }
  /partnerships/{partnership}/matters:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listRegisters
      tags: [matters]
      summary: List the registers that the caller can add to or read
      responses:
        "200":
          description: The registers, with the questions that open a matter in each.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Registers" }
  /partnerships/{partnership}/matters/{register}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - { name: register, in: path, required: true, description: The id of a type of matter., schema: { type: string } }
    get:
      operationId: getRegister
      tags: [matters]
      summary: List the matters of one type
      description: Open matters come first, then the highest score, then the newest.
      responses:
        "200":
          description: The matters that the caller can open.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Register" }
    post:
      operationId: openMatter
      tags: [matters]
      summary: Open a matter
      description: >
        Use its reference under `/cases/{reference}` for its steps, returns, files, actions and history. Its only review is
        `review-1`. Maximum body size: 256 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/NewMatter" }
            example: { answers: { title: Too few designated nurses } }
      responses:
        "201":
          description: The new matter.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Matter" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/matters/{register}/spreadsheet:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - { name: register, in: path, required: true, description: The id of a type of matter., schema: { type: string } }
    get:
      operationId: getRegisterSheet
      tags: [matters]
      summary: Export a register as a spreadsheet
      responses:
        "200":
          description: An Excel workbook, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "429": { $ref: "#/components/responses/TooOften" }
  /public/{partnership}/referral-form:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getPublicReferralForm
      tags: [cases]
      summary: Get the referral forms that need no account
      description: >
        Not found while the public form is off.
      security: []
      responses:
        "200":
          description: The forms.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ReferralForms" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
    post:
      operationId: sendPublicReferral
      tags: [cases]
      summary: Make a referral without an account
      description: >
        The referrer's name, email and telephone are required. The same answers and files sent again get the first receipt.
        Maximum body size: 2 MB.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/PublicReferralEntry" }
            example: { type: rapid-review, referrer: { name: Jo Penn, organisation: Larch House, email: jo@example.org, telephone: 01632 960 555 } }
      responses:
        "200":
          description: The receipt.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PublicReferralReceipt" }
        "400": { $ref: "#/components/responses/BadInput" }
        "404": { $ref: "#/components/responses/NotFound" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/public-referrals:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listPublicReferrals
      tags: [cases]
      summary: List the referrals sent through the public form
      description: >
        For the business unit and the scrutineer.
      parameters:
        - name: show
          in: query
          description: "`due` and `held` list referrals that are due for disposal or under a legal hold."
          schema: { type: string, enum: [waiting, accepted, declined, due, held], default: waiting }
        - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: One page of referrals.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PublicReferrals" }
        "400": { $ref: "#/components/responses/BadInput" }
    post:
      operationId: changePublicReferrals
      tags: [cases]
      summary: Turn the public referral form on or off, or decline several referrals
      description: >
        Business unit only. A sandbox cannot turn it on.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/PublicReferralsEntry" }
            example: { turn: "on" }
      responses:
        "200":
          description: The setting and the waiting referrals.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PublicReferrals" }
        "400": { $ref: "#/components/responses/BadInput" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/public-referrals/{referral}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - { name: referral, in: path, required: true, description: The reference on the referrer's receipt., schema: { type: string } }
    get:
      operationId: getPublicReferral
      tags: [cases]
      summary: Get a public referral
      description: >
        Recorded in the access log. The scrutineer gets the answers of a declined referral, and of one that is closed to the whole business unit.
        It is not found for anyone with a conflict of interest in it, or in a case about the same people. An accepted referral's are in its case.
      responses:
        "200":
          description: The referral.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PublicReferral" }
    post:
      operationId: handlePublicReferral
      tags: [cases]
      summary: Accept, decline, hold or erase a public referral
      description: >
        Business unit only, but a scrutineer can declare their own conflict. A new case is dated when the referral was received, and gets its
        conflicts and legal hold. Only a declined referral can be erased, and whoever declined it must wait until its retention period ends.
        Maximum body size: 128 KB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/PublicReferralAction" }
            example: { do: decline, reason: The adult lives in another area. }
      responses:
        "200":
          description: The referral.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PublicReferral" }
        "400": { $ref: "#/components/responses/BadInput" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/public-referrals/{referral}/files/{file}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - { name: referral, in: path, required: true, description: The reference on the referrer's receipt., schema: { type: string } }
      - { name: file, in: path, required: true, description: The id of the file., schema: { type: string } }
    get:
      operationId: downloadPublicReferralFile
      tags: [cases]
      summary: Download a file of a public referral
      description: >
        A file that has not passed the virus scan is not found.
      responses:
        "200":
          description: The file, as a download with its own media type.
          content:
            "*/*":
              schema: { type: string, format: binary }
  /partnerships/{partnership}/referral-forms:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getReferralForms
      tags: [cases]
      summary: Get the referral forms
      description: |
        For each review type in the policy in force today, lists the fields of a referral's `facts` and `answers`:
        their types, whether they are required and what that depends on. The forms can change with each policy
        version.
      responses:
        "200":
          description: A form for each review type.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ReferralForms" }
  /partnerships/{partnership}/cases/{reference}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getCase
      tags: [cases]
      summary: Get a case with its assessment
      description: |
        Returns the facts, the review criteria with each sub-condition, the steps, each deadline with its calculation,
        the obligations, and the available and refused actions with reasons.
      parameters:
        - name: knownAt
          in: query
          description: >-
            Returns the case as known at this time, or at the end of this day, ignoring later entries. Must not be in
            the future.
          schema: { $ref: "#/components/schemas/When" }
        - $ref: "#/components/parameters/ifNoneMatch"
      responses:
        "200":
          description: The case.
          headers:
            ETag: { $ref: "#/components/headers/ETag" }
            Candour-Answer-Tag: { $ref: "#/components/headers/AnswerTag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/CaseFile" }
        "304": { $ref: "#/components/responses/TheSame" }
        "400": { $ref: "#/components/responses/BadInput" }
  /partnerships/{partnership}/cases/{reference}/parts:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getCaseParts
      tags: [cases]
      summary: Get selected parts of a case
      description: The parts and the ETag are the same as in the full case. Recorded in the case's access log.
      parameters:
        - name: only
          in: query
          required: true
          description: >-
            A comma-separated list of parts. `reviews` returns each review without its `tests`, `steps` and `next`.
            Each of those three also returns the reviews, and the last two also return `itself`.
          style: form
          explode: false
          schema: { type: array, minItems: 1, items: { $ref: "#/components/schemas/CasePart" } }
        - name: knownAt
          in: query
          description: As for the full case.
          schema: { $ref: "#/components/schemas/When" }
        - $ref: "#/components/parameters/ifNoneMatch"
      responses:
        "200":
          description: The requested parts.
          headers:
            ETag: { $ref: "#/components/headers/ETag" }
            Candour-Answer-Tag: { $ref: "#/components/headers/AnswerTag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/CaseParts" }
        "304": { $ref: "#/components/responses/TheSame" }
        "400": { $ref: "#/components/responses/BadInput" }
  /partnerships/{partnership}/cases/{reference}/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    post:
      operationId: recordOnCase
      tags: [cases]
      summary: Record an entry in a case's journal
      description: |
        `do` selects the operation. `decide`, `endorse`, `escalate-disagreement`, `settle-disagreement`, `correct` and
        `erase` require `If-Match`. Maximum body size: 256 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
        - $ref: "#/components/parameters/ifMatch"
        - $ref: "#/components/parameters/prefer"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/CaseEntry" }
            examples:
              do-step:
                summary: Complete a duty
                value: { do: do-step, review: r1, step: notify-panel, basis: report, happened: "2026-01-14T09:15:00Z" }
              do-duty-of-the-case:
                summary: Complete a case duty
                value: { do: do-step, step: death-notice }
              plan-day:
                summary: Plan the publication date
                value: { do: plan-day, review: r1, step: publication, "on": "2026-03-14" }
              endorse:
                summary: Endorse a decision
                value: { do: endorse, review: r1, step: scrutineer, outcome: agrees, answers: { comment: Clear reasons. } }
              correct:
                summary: Correct an earlier fact
                value: { do: correct, place: 3, field: born, value: "2019-03-05" }
              erase:
                summary: Erase a name permanently
                value: { do: erase, values: [{ place: 2, field: subject-name }], reason: Erasure asked for by the family and granted., confirm: cannot be undone }
      responses:
        "200": { $ref: "#/components/responses/CaseNow" }
        "204":
          description: "The entry was recorded, and the request had `Prefer: return=minimal`."
          headers:
            ETag: { $ref: "#/components/headers/ETag" }
            Preference-Applied:
              description: Always `return=minimal`.
              schema: { type: string }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "412": { $ref: "#/components/responses/CaseChanged" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "428": { $ref: "#/components/responses/TagNeeded" }
  /partnerships/{partnership}/access-requests:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: requestAccess
      tags: [cases]
      summary: Request access to a case, with a reason
      description: |
        The response does not reveal whether the case exists. If it does and the caller has no access, the request
        goes to the business unit. Maximum body size: 64 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/AccessRequest" }
            example: { reference: NS-2026-0001, reason: We know a sibling of the child. }
      responses:
        "202":
          description: The request was accepted.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AccessAsked" }
        "400": { $ref: "#/components/responses/BadInput" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/access:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getAccess
      tags: [cases]
      summary: List who can access a case, and why
      description: For users who handle access requests or can declare conflicts of interest for others; 404 for other users.
      responses:
        "200":
          description: The users who have access today, have requested it or have a conflict of interest.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Access" }
  /partnerships/{partnership}/cases/{reference}/access/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    post:
      operationId: recordAccess
      tags: [cases]
      summary: Change access to a case
      description: |
        `do` selects the operation. A declared conflict of interest immediately removes that person's access, whatever
        their roles, and the case then returns 404 for them. The response contains no case content. Maximum body size:
        64 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/AccessEntry" }
            examples:
              give-access:
                summary: Grant a request
                value: { do: give-access, person: p-1, until: "2026-03-14" }
              declare-conflict:
                summary: Declare a conflict of interest
                value: { do: declare-conflict, person: p-1, reason: A relative. }
              declare:
                summary: Make the declarations required to see papers
                value: { do: declare, person: p-1, declarations: [no-conflict] }
      responses:
        "200":
          description: The entry was recorded.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AccessSaid" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/protections:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getProtections
      tags: [cases]
      summary: List what a case protects, and what that withholds
      description: For the business unit; 404 for other users. The response gives the words that are withheld from others.
      responses:
        "200":
          description: Every protection that is in force, in the order in which they were set.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Protections" }
  /partnerships/{partnership}/cases/{reference}/protections/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    post:
      operationId: reviewProtection
      tags: [cases]
      summary: Keep or lift a protection, or allow a phrase
      description: For the business unit. `do` selects the decision. It can be made in a case that has been closed.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ProtectionEntry" }
            examples:
              keep:
                summary: Keep a copied conflict of interest
                value: { do: keep, protection: "conflict:p-1" }
              lift:
                summary: Lift a hidden address, with one copy
                value: { do: lift, protection: "address:relative-1", reason: The wrong person was marked., copies: [NO-2026-0002] }
              allow:
                summary: Allow a stock phrase
                value: { do: allow, protection: "quotation:14", phrase: Domestic abuse incident, reason: It identifies no one. }
      responses:
        "200":
          description: The decision was recorded.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Protections" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/journal:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getJournal
      tags: [cases]
      summary: Get a case's journal
      description: Returns every entry with its verdict and hashes, and whether the hash chain matches the stored bytes.
      parameters:
        - $ref: "#/components/parameters/sincePlace"
      responses:
        "200":
          description: The journal.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Journal" }
        "400": { $ref: "#/components/responses/BadInput" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/papers/{paper}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: "The review's id, from the case.", schema: { type: string, maxLength: 80 } }
      - { name: paper, in: path, required: true, description: The id in the framework., schema: { type: string, maxLength: 80 } }
    get:
      operationId: getPaper
      tags: [cases]
      summary: Get a review paper, compiled from recorded answers
      description: |
        Returns the paper's source answers in the order they were given, or its merged chronological entries. The
        paper is compiled on request, and the access is logged. If the caller may not see it, the response contains
        only the reason, in `paper.restricted`.
      responses:
        "200":
          description: The paper.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Paper" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/cases/{reference}/links:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: listCaseLinks
      tags: [cases]
      summary: List the cases that are linked to a case
      description: >
        A link is listed only for a client that reads both cases in full, and only until either is erased.
      responses:
        "200":
          description: The links, oldest first.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/CaseLinks" }
    post:
      operationId: changeCaseLink
      tags: [cases]
      summary: Link or unlink a related case
      description: >
        For the business unit. The change is an entry in both cases. A link gives nobody access.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/CaseLinkChange" }
            example: { do: link, reference: KE-2026-0002, reason: same-family }
      responses:
        "200":
          description: The updated links.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/CaseLinks" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/challenges:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: listChallenges
      tags: [cases]
      summary: List the challenges in a case
      description: >
        Includes those raised by sending a report back, responding to a decision or submitting an audit, and the national
        Panel's disagreements. To answer one, send `answer-challenge` or `decide-again`
        to the case with its `place`.
      responses:
        "200":
          description: The challenges that the caller may read, oldest first.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Challenges" }
  /partnerships/{partnership}/cases/{reference}/referrals:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: listCaseReferrals
      tags: [cases]
      summary: List the referrals of a case
      description: >
        Those that opened a review and those that were added later, with the answers that the caller may see.
      responses:
        "200":
          description: The referrals, in the order they joined the case.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/CaseReferrals" }
    post:
      operationId: addCaseReferral
      tags: [cases]
      summary: Add a referral to a case
      description: >
        For the business unit. It starts no review, and moves no deadline. Maximum body size: 256 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/FurtherReferral" }
            example: { duplicate: KE-2026-0002, people: [{ person: person-0, as: existing, member: subject }] }
      responses:
        "200":
          description: The case's referrals, with this one last.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/CaseReferrals" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/cases/{reference}/questions:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: listAgencyQuestions
      tags: [cases]
      summary: List the questions put to agencies, with their replies
      description: >
        An agency gets only its own. Text that the caller may not read is left out.
      responses:
        "200":
          description: The questions, oldest first.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AgencyQuestions" }
    post:
      operationId: askAgencyQuestion
      tags: [cases]
      summary: Put a question to agencies that were asked for a return
      description: >
        For the reviewer and the business unit. Each agency gets its own question and task. Maximum body size: 128 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/AgencyQuestionEntry" }
            example: { agencies: [police], text: "Who took the call on 5 January?", dueOn: "2030-01-14" }
      responses:
        "200":
          description: The updated questions.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AgencyQuestions" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/questions/{place}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: place, in: path, required: true, description: The number of the entry that asked the question., schema: { type: integer, minimum: 1, maximum: 999999999 } }
    post:
      operationId: changeAgencyQuestion
      tags: [cases]
      summary: Reply to, chase or withdraw a question, or restrict its reply
      description: >
        The agency or the business unit replies and restricts. The reviewer or the business unit chases and withdraws.
        Maximum body size: 128 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/AgencyQuestionChange" }
            example: { do: chase }
      responses:
        "200":
          description: The updated questions.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AgencyQuestions" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/questions/{place}/upload:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: place, in: path, required: true, description: The number of the entry that asked the question., schema: { type: integer, minimum: 1, maximum: 999999999 } }
    post:
      operationId: uploadReplyFile
      tags: [cases]
      summary: Upload a file for a reply
      description: >
        The request body is the raw file. It is held for one day, and joins the case only when the reply is sent.
        The default size limit is 100 MB.
      parameters:
        - { name: name, in: query, required: true, description: "The file name, with its extension.", schema: { type: string, example: Letter.pdf } }
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: { type: string, format: binary }
      responses:
        "200":
          description: The token of the held file.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ReplyUpload" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/log:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: listLogEntries
      tags: [cases]
      summary: List the calls, emails and notes of a case
      description: >
        The caller gets the entries that they may read, including their own private notes, 20 to a page.
        Contact with relatives is in `getContacts`.
      parameters:
        - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: One page of the log, newest first.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Log" }
        "400": { $ref: "#/components/responses/BadInput" }
    post:
      operationId: addLogEntry
      tags: [cases]
      summary: Add a call, email or note to a case
      description: >
        An entry for `whole-case` is a shared note, and one for `only-me` is a private note. To correct, withdraw or erase
        an entry that has a `place`, send `correct` or `erase` to the case. Maximum body size: 128 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/NewLogEntry" }
            example: { kind: call, with: The coroner’s officer, text: The inquest opens on Monday. }
      responses:
        "200":
          description: The first page of the updated log.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Log" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/log/pin:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    post:
      operationId: pinLogEntry
      tags: [cases]
      summary: Pin an entry as “Where we are”, or unpin it
      description: >
        For the business unit. A pin replaces any other, and does not change who can read the entry.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/LogPin" }
            example: { place: 12 }
      responses:
        "200":
          description: The first page of the updated log.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Log" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/log/to-do:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    post:
      operationId: changeToDo
      tags: [cases]
      summary: Give a to-do another person or date
      description: >
        For anyone in the business unit. What you leave out stays as it is. Change a private to-do with `savePrivateNote`.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ToDoChange" }
            example: { place: 13, due: "2027-01-21" }
      responses:
        "200":
          description: The first page of the updated log.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Log" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/log/done:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    post:
      operationId: closeToDo
      tags: [cases]
      summary: Mark a to-do as done
      description: >
        For anyone in the business unit. Complete a private to-do with `savePrivateNote`.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ToDoPlace" }
            example: { place: 13 }
      responses:
        "200":
          description: The first page of the updated log.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Log" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/log/emails:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    post:
      operationId: uploadLogEmail
      tags: [cases]
      summary: Upload a saved email
      description: >
        For the business unit. The request body is the raw `.eml` or `.msg` file, of up to 35 MB. It is held for one day,
        and nothing joins the case until `addLogEntry` names it. An encrypted email is refused.
      parameters:
        - { name: name, in: query, required: true, description: "The file name, with its extension.", schema: { type: string, example: Message.eml } }
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: { type: string, format: binary }
      responses:
        "200":
          description: The token to send as `upload`.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/LogUpload" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/log/files/{file}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: file, in: path, required: true, description: The id of the file., schema: { type: string } }
    get:
      operationId: downloadLogFile
      tags: [cases]
      summary: Download a saved email or one of its attachments
      description: >
        For the business unit. Recorded in the access log.
      responses:
        "200":
          description: The file, as a download with its own media type.
          content:
            "*/*":
              schema: { type: string, format: binary }
  /partnerships/{partnership}/cases/{reference}/log/papers:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    post:
      operationId: copyLogAttachment
      tags: [cases]
      summary: Copy an attachment of a saved email to the files of the case
      description: >
        The copy passes the checks of any upload. Every full reader can open it, and it goes in packs.
        The request is refused while a general file of the case has the same content.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/LogAttachment" }
            example: { file: 01JH8Z3K5Q7W9X2C4V6B8N0M1P }
      responses:
        "200":
          description: The new file of the case.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AttachedFile" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/pack-files:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: listFilesLeftOutOfPacks
      tags: [cases]
      summary: List the files that are left out of packs
      description: >
        Only files that the caller may see are listed.
      responses:
        "200":
          description: The ids of the files.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PackFiles" }
    post:
      operationId: chooseFileForPacks
      tags: [cases]
      summary: Leave a file out of packs, or put it back
      description: >
        For the business unit, and for a file of the case as a whole. It covers every version of the file, and packs that
        have not been sent. The file's readers do not change.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/PackFileChoice" }
            example: { place: 9, included: false }
      responses:
        "200":
          description: The ids of the files that are now left out.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PackFiles" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/shared-notes:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: listSharedNotes
      tags: [cases]
      summary: List the shared notes of a case
      description: >
        Only for those who can read a review of the case in full.
      responses:
        "200":
          description: The notes, newest first.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SharedNotes" }
    post:
      operationId: addSharedNote
      tags: [cases]
      summary: Add a shared note to a case
      description: >
        The note is a journal entry. To withdraw or erase it, send `correct` or `erase` to the case with its `place`.
        Maximum body size: 128 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/SharedNoteEntry" }
            example: { text: The coroner has opened an inquest. }
      responses:
        "200":
          description: The updated notes.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SharedNotes" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/letters/{letter}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: "The review's id, from the case.", schema: { type: string, maxLength: 80 } }
      - { name: letter, in: path, required: true, description: The recipient., schema: { type: string, enum: [national, agency, referrer] } }
    get:
      operationId: getLetter
      tags: [cases]
      summary: Download a letter written from a case, on the letterhead
      description: >
        The letter to the national Panel is available only if the policy notifies the Panel of such reviews. It is a
        covering letter if the review has a report; otherwise it includes names and verbatim reasons, which no other
        letter does. Recorded in the access log.
      parameters:
        - { name: referral, in: query, description: "The number of the entry that holds the referrer's referral, if `letter` is `referrer`. The default is the review's own referrer.", schema: { type: string, maxLength: 200 } }
        - { name: agency, in: query, description: "The recipient agency, if `letter` is `agency`.", schema: { type: string, maxLength: 200 } }
        - { name: format, in: query, description: "The file format. The default is `word`.", schema: { type: string, enum: [word, pdf] } }
      responses:
        "200":
          description: A Word document or PDF, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/returns/{agency}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: "The review's id, from the case.", schema: { type: string, maxLength: 80 } }
      - { name: step, in: path, required: true, description: A step that agencies answer., schema: { type: string, maxLength: 80 } }
      - { name: agency, in: path, required: true, description: The id in the framework., schema: { type: string, maxLength: 80 } }
    get:
      operationId: getReturn
      tags: [cases]
      summary: Get an agency's return, as a member of that agency
      description: Other users cannot see the return until it is sent. Its answers are then in the journal.
      responses:
        "200":
          description: The current state.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AgencyReturn" }
    post:
      operationId: saveReturn
      tags: [cases]
      summary: Save, send or withdraw an agency's return
      description: "`do` selects the operation. Maximum body size: 4 MB, because a chronology can have 5,000 entries."
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ReturnEntry" }
            examples:
              save:
                summary: Save an answer
                value: { do: save-return, answers: { what-is-known: Seen twice in March. } }
              nothing:
                summary: Send a nil return
                value: { do: send-return, answer: nothing-held }
      responses:
        "200":
          description: The updated state.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AgencyReturn" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/tasks:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listMyTasks
      tags: [cases]
      summary: List the caller's private tasks across all cases
      responses:
        "200":
          description: Incomplete tasks, soonest first.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/OwnTasks" }
  /partnerships/{partnership}/cases/{reference}/chronology:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getChronology
      tags: [cases]
      summary: Get the agencies' chronologies, merged in date order
      description: Includes the returns that the caller can read, from every review in the case.
      responses:
        "200":
          description: The events, earliest first. Undated events come last.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/MergedChronology" }
  /partnerships/{partnership}/cases/{reference}/chronology/word:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getChronologyDocument
      tags: [cases]
      summary: Download the merged chronology for Word
      description: Recorded in the access log.
      responses:
        "200":
          description: A Word document, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/cases/{reference}/chronology/excel:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getChronologyWorkbook
      tags: [cases]
      summary: Download the merged chronology for Excel
      description: Recorded in the access log.
      responses:
        "200":
          description: An Excel workbook, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/cases/{reference}/family:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getFamily
      tags: [cases]
      summary: Get the family and household of a case's subject
      description: >
        An agency that is asked for a return gets only names, relationships, dates of birth and addresses. To change
        the family, record an entry: `add-relative`, `change-family-member` or `remove-relative`.
      responses:
        "200":
          description: The people and details that the caller may see.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Family" }
  /partnerships/{partnership}/cases/{reference}/family/genogram:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getGenogram
      tags: [cases]
      summary: Download the genogram
      description: Not found if the caller can see no relative.
      responses:
        "200":
          description: An SVG image, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
  /partnerships/{partnership}/cases/{reference}/notes:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: listPrivateNotes
      tags: [cases]
      summary: List the caller's private notes on a case
      description: >
        Only the caller can read these notes, and they are not part of the audit trail. Erased answers are removed
        from them. They are deleted when the case is erased, or a week after their author leaves the partnership.
      responses:
        "200":
          description: Incomplete tasks, soonest first, then notes, newest first.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/OwnNotes" }
    post:
      operationId: savePrivateNote
      tags: [cases]
      summary: Save a private note or task on a case
      description: "Maximum body size: 128 kB."
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/OwnNoteEntry" }
            example: { text: Ring the school., by: "2026-01-16" }
      responses:
        "200":
          description: The updated notes and tasks.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/OwnNotes" }
        "400": { $ref: "#/components/responses/BadInput" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
  /partnerships/{partnership}/cases/{reference}/files:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: listCaseFiles
      tags: [cases]
      summary: List the files of a case and its steps, newest first
      responses:
        "200":
          description: The files that the caller may see.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Files" }
    post:
      operationId: uploadCaseFile
      tags: [cases]
      summary: Upload a file
      description: |
        The request body is the raw file, as sent by
        `curl --data-binary @Report.pdf -H "Content-Type: application/octet-stream"`. The file type is detected from
        the content. The default size limit is 100 MB.
      parameters:
        - { name: name, in: query, required: true, description: "The file name, with its extension.", schema: { type: string, example: Report.pdf } }
        - { name: review, in: query, description: "The review of the step that the file belongs to. Omit for a file on the case as a whole.", schema: { type: string } }
        - { name: step, in: query, description: "The step that the file belongs to, or `referral`.", schema: { type: string } }
        - { name: agency, in: query, description: "The agency, for a step that each involved agency answers.", schema: { type: string } }
        - { name: document, in: query, description: "The id of the step's question of kind `document`. The file becomes that document's next version. At a step that sends the review's report, `outside_report` declares that it is the report, approved outside Candour.", schema: { type: string } }
        - { name: replaces, in: query, description: "The `place` of the file that this new version replaces.", schema: { type: integer, format: int64, minimum: 1 } }
        - $ref: "#/components/parameters/idempotencyKey"
        - $ref: "#/components/parameters/matchReason"
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: { type: string, format: binary }
      responses:
        "201":
          description: The attached file. `Location` is its download URL.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AttachedFile" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/files/{file}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - name: file
        in: path
        required: true
        description: The id of the file.
        schema: { type: string }
    get:
      operationId: downloadCaseFile
      tags: [cases]
      summary: Download a file
      description: >
        Recorded in the access log. A file that is still being scanned for viruses is not found.
        If the file has hidden content, anyone but its sender and the business unit gets a PDF without that content.
      responses:
        "200":
          description: The file, as a download with its own media type.
          content:
            "*/*":
              schema: { type: string, format: binary }
  /partnerships/{partnership}/cases/{reference}/returns:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: listReturns
      tags: [cases]
      summary: List the status of each agency's return
      description: An agency that reads no review in full gets only its own.
      responses:
        "200":
          description: The returns.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/CaseReturns" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/returns/{agency}/letter:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: The review's id in the case., schema: { type: string } }
      - { name: step, in: path, required: true, description: The id of a step that agencies answer., schema: { type: string } }
      - { name: agency, in: path, required: true, description: The id of the agency that is asked., schema: { type: string } }
    get:
      operationId: getRequestLetter
      tags: [cases]
      summary: Download the request letter for an agency that does not sign in
      description: >
        For the business unit, while the agency owes its return or has been asked to search again. It has the request's
        message, and the people and addresses that the agency would see online. Recorded in the access log.
      parameters:
        - { name: format, in: query, description: "The file format. The default is `word`.", schema: { type: string, enum: [word, pdf] } }
      responses:
        "200":
          description: A Word document or PDF, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/returns/{agency}/upload/form:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: The review's id in the case., schema: { type: string } }
      - { name: step, in: path, required: true, description: The id of a step that agencies answer., schema: { type: string } }
      - { name: agency, in: path, required: true, description: The id of the agency that is asked., schema: { type: string } }
    get:
      operationId: getReturnWordForm
      tags: [cases]
      summary: Download the blank Word form of a request
      description: For the agency and the business unit. It has the case's reference and no names.
      responses:
        "200":
          description: The file, as a download.
          content:
            application/vnd.openxmlformats-officedocument.wordprocessingml.document:
              schema: { type: string, format: binary }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/returns/{agency}/upload:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: The review's id in the case., schema: { type: string } }
      - { name: step, in: path, required: true, description: The id of a step that agencies answer., schema: { type: string } }
      - { name: agency, in: path, required: true, description: The id of the agency that is asked., schema: { type: string } }
    post:
      operationId: uploadReturn
      tags: [cases]
      summary: Upload a return and read its answers
      description: |
        The request body is the raw file. It is held for one day, and nothing joins the case until `saveUploadedReturn`.
        A Word form for another case is refused. The default size limit is 100 MB.
      parameters:
        - { name: name, in: query, required: true, description: "The file name, with its extension.", schema: { type: string, example: Return.docx } }
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: { type: string, format: binary }
      responses:
        "200":
          description: What was read, for checking.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ReturnUpload" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/returns/{agency}/upload/save:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: The review's id in the case., schema: { type: string } }
      - { name: step, in: path, required: true, description: The id of a step that agencies answer., schema: { type: string } }
      - { name: agency, in: path, required: true, description: The id of the agency that is asked., schema: { type: string } }
    post:
      operationId: saveUploadedReturn
      tags: [cases]
      summary: Save an uploaded file as an agency's return
      description: |
        Attaches the file and sends the return. Questions may be left unanswered. If the policy needs a manager's approval,
        an agency's own upload replaces its draft instead. Maximum body size: 4 MB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/UploadedReturn" }
            example: { upload: q3Zk8w, sender: Priya Nair, received: "2026-01-20" }
      responses:
        "200":
          description: The return as it is now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ChangedReturn" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/returns/{agency}/changes:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: The review's id in the case., schema: { type: string } }
      - { name: step, in: path, required: true, description: The id of a step that agencies answer., schema: { type: string } }
      - { name: agency, in: path, required: true, description: The id of the agency that is asked., schema: { type: string } }
    post:
      operationId: changeReturn
      tags: [cases]
      summary: Change or close the request to one agency, or restrict its return
      description: |
        The agency can `ask-for-more-time`, `propose-colleague` and `restrict`. The business unit can `restrict` and do
        the rest. Maximum body size: 128 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ReturnChange" }
            examples:
              close:
                summary: Stop waiting for a return
                value: { do: close, reason: The surgery has closed and its records are with the integrated care board. }
      responses:
        "200":
          description: The return as it is now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ChangedReturn" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/requests:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: The review's id in the case., schema: { type: string } }
      - { name: step, in: path, required: true, description: The id of a step that agencies answer., schema: { type: string } }
    post:
      operationId: requestReturns
      tags: [cases]
      summary: Request or chase agency returns, and learn who was emailed
      description: |
        Business unit only. `request-returns` adds any new organisations and contacts, asks the agencies and completes
        the step that `requests` these returns, all in one transaction. `chase-returns` is refused if the service sends
        email but can reach none of the agencies. Maximum body size: 256 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ReturnRequest" }
            examples:
              request-returns:
                summary: Ask an agency and a new school
                value:
                  do: request-returns
                  agencies: [icb]
                  organisations: [{ agency: education, name: Millbrook Primary School, contact: { name: Hannah Voss, address: hannah.voss@example.org } }]
              chase-returns:
                summary: Chase one agency
                value: { do: chase-returns, agencies: [icb] }
      responses:
        "200":
          description: Who was emailed, for each agency that was newly asked or was chased.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/RequestReceipt" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/returns/{agency}/chronology/import:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: "The review's id, from the case.", schema: { type: string, maxLength: 80 } }
      - { name: step, in: path, required: true, description: A step that agencies answer., schema: { type: string, maxLength: 80 } }
      - { name: agency, in: path, required: true, description: The id in the framework., schema: { type: string, maxLength: 80 } }
    post:
      operationId: importChronology
      tags: [cases]
      summary: Preview or import a chronology from a spreadsheet or Word table
      description: >-
        For the agency's own staff. The options are `replace` and `month-first`.
        Without `save`, nothing changes. Repeating a request adds nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ImportRequest" }
      responses:
        "200":
          description: What was imported, or would be.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/HistoryImport" }
        "400": { $ref: "#/components/responses/BadInput" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/agency-mails:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: listAgencyEmails
      tags: [cases]
      summary: Get when each agency was last emailed about its requests in a case
      description: Business unit only. A manual reminder is recorded as the journal entry `agencies-asked`.
      responses:
        "200":
          description: One item for each step and agency for which an email was sent.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AgencyMails" }
  /partnerships/{partnership}/cases/{reference}/declaration:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getDeclaration
      tags: [cases]
      summary: Get the names against which to declare interests
      description: |
        Available before the caller has made their declarations. The list is empty for a caller who is not a full
        reader of the case. Recorded in the access log.
      responses:
        "200":
          description: The names of the subject and their family.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DeclarationNames" }
  /partnerships/{partnership}/cases/{reference}/notices:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: listNotices
      tags: [cases]
      summary: List the notices that the caller must send now, with their email recipients
      description: |
        Send a notice with `send-notice`. The step is recorded as done once all the emails have been sent. If
        `withoutAddress` or `byHand` lists other recipients, notify them yourself, then record the step with
        `do-step`.
      responses:
        "200":
          description: The notices, in framework order.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Notices" }
  /partnerships/{partnership}/cases/{reference}/readings:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getCaseAccessLog
      tags: [cases]
      summary: Get a case's access log, newest first to the minute
      description: |
        Business unit and scrutineers only. Repeated access to the same item by the same user within a minute is one
        row. Case lists are not logged.
      parameters:
        - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of granted and denied accesses.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Readings" }
        "400": { $ref: "#/components/responses/BadInput" }
  /partnerships/{partnership}/readings:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getPartnershipAccessLog
      tags: [people]
      summary: Get the access log for partnership data outside cases
      description: |
        Covers statistics, audit samples, the people journal and users denied access because they have no role in the
        partnership, newest first. Business unit and scrutineers only.
      parameters:
        - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of granted and denied accesses.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Readings" }
        "400": { $ref: "#/components/responses/BadInput" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/business/{businessItem}/papers:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
      - { name: businessItem, in: path, required: true, description: "The id of an item of business.", schema: { type: string } }
    get:
      operationId: listAgendaItemPapers
      tags: [meetings]
      summary: List an item's papers, newest first
      responses:
        "200":
          description: The files that the caller may see.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Files" }
    post:
      operationId: uploadAgendaItemPaper
      tags: [meetings]
      summary: Upload a file
      description: |
        The request body is the raw file, as sent by
        `curl --data-binary @Report.pdf -H "Content-Type: application/octet-stream"`. The file type is detected from
        the content. The default size limit is 100 MB.
      parameters:
        - { name: name, in: query, required: true, description: "The file name, with its extension.", schema: { type: string, example: Report.pdf } }
        - { name: replaces, in: query, description: "The `place` of the file that this new version replaces.", schema: { type: integer, format: int64, minimum: 1 } }
        - $ref: "#/components/parameters/idempotencyKey"
        - $ref: "#/components/parameters/matchReason"
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: { type: string, format: binary }
      responses:
        "201":
          description: The attached file. `Location` is its download URL.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AttachedFile" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/business/{businessItem}/papers/{file}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
      - { name: businessItem, in: path, required: true, description: "The id of an item of business.", schema: { type: string } }
      - name: file
        in: path
        required: true
        description: The id of the file.
        schema: { type: string }
    get:
      operationId: downloadAgendaItemPaper
      tags: [meetings]
      summary: Download a file
      description: >
        Recorded in the access log. A file that is still being scanned for viruses is not found.
        If the file has hidden content, anyone but its sender and the business unit gets a PDF without that content.
      responses:
        "200":
          description: The file, as a download with its own media type.
          content:
            "*/*":
              schema: { type: string, format: binary }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/files:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
    get:
      operationId: listMeetingFiles
      tags: [meetings]
      summary: List a meeting's files, newest first
      responses:
        "200":
          description: The files that the caller may see.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Files" }
    post:
      operationId: uploadMeetingFile
      tags: [meetings]
      summary: Upload a file
      description: |
        The request body is the raw file, as sent by
        `curl --data-binary @Report.pdf -H "Content-Type: application/octet-stream"`. The file type is detected from
        the content. The default size limit is 100 MB.
      parameters:
        - { name: name, in: query, required: true, description: "The file name, with its extension.", schema: { type: string, example: Report.pdf } }
        - { name: replaces, in: query, description: "The `place` of the file that this new version replaces.", schema: { type: integer, format: int64, minimum: 1 } }
        - $ref: "#/components/parameters/idempotencyKey"
        - $ref: "#/components/parameters/matchReason"
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: { type: string, format: binary }
      responses:
        "201":
          description: The attached file. `Location` is its download URL.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AttachedFile" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/files/{file}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
      - name: file
        in: path
        required: true
        description: The id of the file.
        schema: { type: string }
    get:
      operationId: downloadMeetingFile
      tags: [meetings]
      summary: Download a file
      description: >
        Recorded in the access log. A file that is still being scanned for viruses is not found.
        If the file has hidden content, anyone but its sender and the business unit gets a PDF without that content.
      responses:
        "200":
          description: The file, as a download with its own media type.
          content:
            "*/*":
              schema: { type: string, format: binary }

components:
  schemas:
    ReturnChange:
      oneOf:
        - $ref: "#/components/schemas/AskForMoreTime"
        - $ref: "#/components/schemas/ProposeColleague"
        - $ref: "#/components/schemas/AgreeReturnProposal"
        - $ref: "#/components/schemas/DeclineReturnProposal"
        - $ref: "#/components/schemas/ChangeReturnDueDate"
        - $ref: "#/components/schemas/ChangeReturnContact"
        - $ref: "#/components/schemas/RecordNilReturn"
        - $ref: "#/components/schemas/CloseReturn"
        - $ref: "#/components/schemas/RestrictReturn"
      discriminator:
        propertyName: do
        mapping:
          ask-for-more-time: "#/components/schemas/AskForMoreTime"
          propose-colleague: "#/components/schemas/ProposeColleague"
          agree: "#/components/schemas/AgreeReturnProposal"
          decline: "#/components/schemas/DeclineReturnProposal"
          change-due-date: "#/components/schemas/ChangeReturnDueDate"
          change-contact: "#/components/schemas/ChangeReturnContact"
          record-nil-return: "#/components/schemas/RecordNilReturn"
          close: "#/components/schemas/CloseReturn"
          restrict: "#/components/schemas/RestrictReturn"
    AskForMoreTime:
      type: object
      description: The agency asks for a later due date.
      required: [do, until, reason]
      additionalProperties: false
      properties:
        do: { type: string, enum: [ask-for-more-time] }
        until: { $ref: "#/components/schemas/GivenDay" }
        reason: { type: string, maxLength: 20000 }
        matchReason: { type: string, maxLength: 20000, description: Why words that may identify a person can be shared. }
    ProposeColleague:
      type: object
      description: The agency proposes another contact, who need not have an account.
      required: [do, contact]
      additionalProperties: false
      properties:
        do: { type: string, enum: [propose-colleague] }
        contact: { $ref: "#/components/schemas/NewContact" }
        reason: { type: string, maxLength: 20000 }
        matchReason: { type: string, maxLength: 20000, description: Why words that may identify a person can be shared. }
    AgreeReturnProposal:
      type: object
      description: Agrees to a proposal and carries it out. `until` gives a date other than the one asked for.
      required: [do, place]
      additionalProperties: false
      properties:
        do: { type: string, enum: [agree] }
        place: { type: integer, format: int64, description: The proposal's sequence number. }
        until: { $ref: "#/components/schemas/GivenDay" }
        reason: { type: string, maxLength: 20000 }
        matchReason: { type: string, maxLength: 20000, description: Why words that may identify a person can be shared. }
    DeclineReturnProposal:
      type: object
      description: Declines a proposal.
      required: [do, place, reason]
      additionalProperties: false
      properties:
        do: { type: string, enum: [decline] }
        place: { type: integer, format: int64, description: The proposal's sequence number. }
        reason: { type: string, maxLength: 20000 }
        matchReason: { type: string, maxLength: 20000, description: Why words that may identify a person can be shared. }
    ChangeReturnDueDate:
      type: object
      description: Gives the agency its own due date.
      required: [do, until, reason]
      additionalProperties: false
      properties:
        do: { type: string, enum: [change-due-date] }
        until: { $ref: "#/components/schemas/GivenDay" }
        reason: { type: string, maxLength: 20000 }
        matchReason: { type: string, maxLength: 20000, description: Why words that may identify a person can be shared. }
    ChangeReturnContact:
      type: object
      description: Names either a known `person` or a new `contact`, and sends them the request.
      required: [do]
      additionalProperties: false
      properties:
        do: { type: string, enum: [change-contact] }
        person: { type: string, maxLength: 80 }
        contact: { $ref: "#/components/schemas/NewContact" }
        matchReason: { type: string, maxLength: 20000, description: Why words that may identify a person can be shared. }
    RecordNilReturn:
      type: object
      description: Records a nil return that was given by telephone.
      required: [do, answer, givenBy]
      additionalProperties: false
      properties:
        do: { type: string, enum: [record-nil-return] }
        answer: { type: string, maxLength: 200 }
        givenBy: { type: string, maxLength: 200 }
        matchReason: { type: string, maxLength: 20000, description: Why words that may identify a person can be shared. }
    ReturnUpload:
      x-record: org.candour.api.cases.returns.ReturnUploadResponse
      properties:
        upload: { description: "Names the file when saving it, for this caller and this return only." }
        fileOnly: { description: Whether the file is not a form from which answers can be read. }
        sender: { description: The name written on the form. }
        answer: { description: "The type of return on the form, or the first if it gives none. Absent if it is unclear." }
        answers: { description: "The answers and events that could be read, by question." }
        otherText: { description: "Text that answers no question, and stays only in the file." }
    ReturnUploadDoubt:
      x-record: org.candour.api.cases.returns.ReturnUploadResponse$DoubtResponse
      properties:
        question: { description: "The question's id, or `@answer` for the type of return." }
        written: { description: "The text in the file, by question or by column of the chronology." }
        leftOut: { description: Whether it is missing from `answers`. }
    UploadedReturn:
      type: object
      additionalProperties: false
      required: [upload]
      properties:
        upload: { type: string, maxLength: 2000, description: From `uploadReturn`. }
        sender: { type: string, maxLength: 200, description: "Who sent it. Required of the business unit, and not given by the agency." }
        received: { type: string, format: date, description: When the business unit received it. The default is today. }
        answer: { type: string, description: The type of return. The default is the first that the policy lists. }
        answers: { type: object, additionalProperties: true, description: "The `answers` from `uploadReturn`, with any corrections. Only these are recorded." }
        restrictedQuestions: { type: array, items: { type: string }, description: Restricting an answer also restricts the file. }
        restrictFile: { type: boolean }
        manager: { type: string, description: "The colleague who is to approve it, if the policy needs that." }
        why: { type: string, description: The reason for not following the procedure. }
        matchReason: { type: string, description: "In a matter, why text that may identify someone can be shared." }
    CloseReturn:
      type: object
      description: Stops waiting for the return. Withdraw the entry to reopen it.
      required: [do, reason]
      additionalProperties: false
      properties:
        do: { type: string, enum: [close] }
        reason: { type: string, maxLength: 20000 }
        matchReason: { type: string, maxLength: 20000, description: Why words that may identify a person can be shared. }
    RestrictReturn:
      type: object
      description: >-
        Sets which answers and files are restricted, in place of any that were. Only the agency's contacts for the case can
        leave one out. The business unit must lift its protection instead.
      required: [do]
      additionalProperties: false
      properties:
        do: { type: string, enum: [restrict] }
        questions: { type: array, maxItems: 100, items: { type: string, maxLength: 200 } }
        files: { type: array, items: { type: object, required: [place], additionalProperties: false, properties: { place: { type: integer, format: int64 } } } }
        matchReason: { type: string, maxLength: 20000, description: Why words that may identify a person can be shared. }
    CaseReturns:
      x-record: org.candour.api.cases.returns.CaseReturnsResource$CaseReturnsResponse
    AgencyReturnStatus:
      x-record: org.candour.api.cases.returns.AgencyReturnResponse
      properties:
        status: { description: "`not-received` is past its due date or the decision, and still outstanding. `closed` never came and is no longer waited for." }
        proposals: { description: The agency's requests that wait for the business unit. }
        restrictedQuestions: { description: The questions whose answers must not be quoted or shared. }
        restrictedFiles: { description: The sequence numbers of the entries that attached restricted files. }
    ReturnProposal:
      x-record: org.candour.api.cases.returns.AgencyReturnResponse$ProposalResponse
    ChangedReturn:
      x-record: org.candour.api.cases.returns.ReturnChangeResponse
    NamedReturnContact:
      x-record: org.candour.api.cases.returns.ReturnChangeResponse$NamedContactResponse
    ReturnRequest:
      oneOf:
        - $ref: "#/components/schemas/RequestReturns"
        - $ref: "#/components/schemas/ChaseReturns"
      discriminator:
        propertyName: do
        mapping:
          request-returns: "#/components/schemas/RequestReturns"
          chase-returns: "#/components/schemas/ChaseReturns"
    RequestReturns:
      type: object
      description: Asks agencies for their returns. `dueBy` is for a step whose due date is set case by case, or has passed. Once it has passed, a date is required, which binds only the agencies that are first asked after it.
      required: [do]
      additionalProperties: false
      properties:
        do: { type: string, enum: [request-returns] }
        agencies: { type: array, maxItems: 100, description: Ids of agencies and organisations., items: { type: string, maxLength: 200 } }
        leftOut: { type: array, maxItems: 100, description: "Ids of agencies that the policy names but that are not to be asked. An agency cannot be left out once it is involved or asked.", items: { type: string, maxLength: 200 } }
        organisations:
          type: array
          description: Organisations to add to the directory and ask.
          items:
            type: object
            required: [agency, name]
            additionalProperties: false
            properties:
              agency: { type: string, maxLength: 200 }
              name: { type: string, maxLength: 120 }
              location: { type: string, maxLength: 60 }
              mailbox: { type: string, maxLength: 200 }
              telephone: { type: string, maxLength: 200 }
              contact: { $ref: "#/components/schemas/NewContact" }
        contacts:
          type: array
          description: Known people to set as contacts for this case.
          items:
            type: object
            required: [agency, person]
            additionalProperties: false
            properties:
              agency: { type: string, maxLength: 200 }
              person: { type: string, maxLength: 80 }
        newContacts:
          type: array
          description: Contacts given by email address. Anyone new to the partnership is invited.
          items:
            type: object
            required: [agency, name, address]
            additionalProperties: false
            properties:
              agency: { type: string, maxLength: 200 }
              name: { type: string, maxLength: 200 }
              address: { type: string, maxLength: 200 }
              telephone: { type: string, maxLength: 200 }
        message: { type: string, maxLength: 20000, description: Shown with the return form and never emailed. }
        dueBy: { $ref: "#/components/schemas/GivenDay" }
        periodFrom: { $ref: "#/components/schemas/GivenDay" }
        periodTo: { $ref: "#/components/schemas/GivenDay" }
        deadlines:
          type: array
          description: Different due dates for individual agencies. They need `why`.
          items:
            type: object
            required: [agency, until]
            additionalProperties: false
            properties:
              agency: { type: string, maxLength: 200 }
              until: { $ref: "#/components/schemas/GivenDay" }
        answers: { $ref: "#/components/schemas/AnswerMap" }
        why: { type: string, maxLength: 20000 }
        matchReason: { type: string, maxLength: 20000, description: Why words that may identify a person can be shared. }
    ChaseReturns:
      type: object
      description: Reminds agencies whose returns are outstanding.
      required: [do, agencies]
      additionalProperties: false
      properties:
        do: { type: string, enum: [chase-returns] }
        agencies: { type: array, maxItems: 100, description: Ids of agencies and organisations., items: { type: string, maxLength: 200 } }
        newContacts:
          type: array
          description: Contacts given by email address. Anyone new to the partnership is invited.
          items:
            type: object
            required: [agency, name, address]
            additionalProperties: false
            properties:
              agency: { type: string, maxLength: 200 }
              name: { type: string, maxLength: 200 }
              address: { type: string, maxLength: 200 }
              telephone: { type: string, maxLength: 200 }
    RequestReceipt:
      x-record: org.candour.api.cases.returns.RequestReceiptResponse
      properties:
        repeated: { description: "The idempotency key was used before, so nothing was done and the other fields are empty." }
        emailsSent: { description: "False without a mail server, and in a sandbox." }
        waiting: { description: "The step is not open yet, so the request goes out later." }
        links: { description: Invitation links to pass on. They are returned only once. }
    RequestDelivery:
      x-record: org.candour.api.cases.returns.RequestReceiptResponse$DeliveryResponse
      properties:
        reached: { description: Whether any email goes to the agency. }
        emailed: { description: The names of those emailed the request or reminder. }
        invited: { description: The names of those emailed an invitation. }
        mailbox: { description: "The team mailbox, if it is emailed." }
        contacts: { description: Who can respond for the agency. }
        inviteeNeedsAccess: { description: Whether an invitee must be added with `take-part` once they accept. }
    RequestInvitation:
      x-record: org.candour.api.cases.returns.RequestReceiptResponse$LinkResponse
    AgencyMails:
      x-record: org.candour.api.cases.returns.AgencyMailsResponse
    AgencyMail:
      x-record: org.candour.api.cases.returns.AgencyMailsResponse$LastMail
    Notices:
      x-record: org.candour.api.cases.NoticesResponse
    Notice:
      x-record: org.candour.api.cases.NoticesResponse$Notice
      properties:
        review: { description: Absent for a case duty. }
        name: { description: The step's name in the framework. }
        says: { description: What the email says the notice is about. }
        to: { type: array, description: The email recipients., items: { $ref: "#/components/schemas/Unreached" } }
        withoutAddress: { type: array, description: Recipients who have no work email address., items: { $ref: "#/components/schemas/Unreached" } }
        byHand: { description: "Other recipients, who must be notified outside the service." }
        told: { type: array, description: "Recipients already emailed, if others remain to be notified.", items: { $ref: "#/components/schemas/Unreached" } }
    NoticeOnItsWay:
      x-record: org.candour.application.messaging.mail.NoticeView$Sending
      description: A notice that was sent but has not reached all recipients.
      properties:
        waits: { type: array, description: Recipients for whom delivery is pending., items: { $ref: "#/components/schemas/Unreached" } }
        failed: { type: array, description: Recipients for whom delivery failed. These need manual follow-up., items: { $ref: "#/components/schemas/Unreached" } }
    ReferralForms:
      x-record: org.candour.api.cases.ReferralFormsResponse
      properties:
        framework: { description: The policy version. }
        agencies: { type: array, description: The agencies on whose behalf the caller may refer., items: { $ref: "#/components/schemas/StepOutcome" } }
    ReferralForm:
      x-record: org.candour.api.cases.ReferralFormsResponse$FormResponse
      properties:
        until: { description: The last day on which a referral may be received. }
    ReferralAsk:
      x-record: org.candour.api.cases.ReferralFormsResponse$AskedResponse
      properties:
        needed: { description: "Whether an answer is required when the question applies." }
    TurnsOn:
      x-record: org.candour.api.cases.ReferralFormsResponse$ConditionResponse
      description: The condition under which an item applies.
      properties:
        facts: { description: The facts that the condition uses. }
    ReviewUnderWay:
      type: object
      required: [type, agency, received]
      additionalProperties: false
      properties:
        type: { type: string, maxLength: 200, description: The id of the review type that it began as. }
        agency: { type: string, maxLength: 200, description: The id of the referring agency. }
        received: { type: string, format: date, description: When the referral was received. }
        ownReference: { type: string, maxLength: 200 }
        facts: { $ref: "#/components/schemas/AnswerMap" }
        answers: { $ref: "#/components/schemas/AnswerMap" }
        subject: { $ref: "#/components/schemas/FamilyDetails" }
        relatives: { type: array, maxItems: 60, items: { $ref: "#/components/schemas/ReferredRelative" } }
        steps: { type: array, items: { $ref: "#/components/schemas/PastStep" } }
        finishedStages:
          type: array
          description: The stages whose other steps were done. It covers those that do not need a date.
          items: { type: string, maxLength: 200 }
        continues: { type: string, maxLength: 200, description: The id of the imported review that it continues. }
    PastStep:
      type: object
      required: [step, date]
      additionalProperties: false
      properties:
        step: { type: string, maxLength: 200 }
        ofCase: { type: boolean, description: Whether it is a duty of the case as a whole. }
        date: { type: string, format: date }
        outcome: { type: string, maxLength: 200 }
        appointed: { type: string, maxLength: 200, description: "The reviewer's name, for the step that appoints one." }
        answers: { $ref: "#/components/schemas/AnswerMap" }
    UnderWayPreview:
      x-record: org.candour.api.cases.underway.UnderWayPreviewResponse
      properties:
        facts: { description: "The facts that identify the case, or that a deadline or branch depends on." }
    UnderWayStep:
      x-record: org.candour.api.cases.underway.UnderWayPreviewResponse$Offered
    ProtectionEntry:
      description: A decision about a protection, selected by `do`. `protection` is the `id` of one of the case's protections.
      oneOf:
        - $ref: "#/components/schemas/KeepProtection"
        - $ref: "#/components/schemas/LiftProtection"
        - $ref: "#/components/schemas/AllowPhrase"
      discriminator:
        propertyName: do
        mapping:
          keep: "#/components/schemas/KeepProtection"
          lift: "#/components/schemas/LiftProtection"
          allow: "#/components/schemas/AllowPhrase"
    KeepProtection:
      description: Marks a protection, and the phrases that it now withholds, as checked.
      type: object
      required: [do, protection]
      properties:
        do: { type: string, enum: [keep] }
        protection: { type: string, maxLength: 1000 }
    LiftProtection:
      description: Ends a protection. Its other copies stay in force, and must be checked again.
      type: object
      required: [do, protection, reason]
      properties:
        do: { type: string, enum: [lift] }
        protection: { type: string, maxLength: 1000 }
        reason: { type: string, maxLength: 20000 }
        copies:
          type: array
          maxItems: 100
          items: { type: string, maxLength: 200 }
          description: The references of the cases whose copies are to be lifted too.
    AllowPhrase:
      description: Stops a protection from withholding or refusing one phrase. A house or postcode cannot be allowed.
      type: object
      required: [do, protection, phrase, reason]
      properties:
        do: { type: string, enum: [allow] }
        protection: { type: string, maxLength: 1000 }
        phrase: { type: string, maxLength: 20000, description: The `text` of one of the protection's phrases. }
        reason: { type: string, maxLength: 20000 }
    Protections:
      x-record: org.candour.api.cases.protections.ProtectionsResponse
      properties:
        notes: { description: "What else a decision did, such as which copies stay in force. Empty for a read." }
    Protection:
      x-record: org.candour.api.cases.protections.ProtectionsResponse$Item
      properties:
        subject: { description: "Whom or what it is about: a person, an address, a question or a file." }
        copy: { description: Whether it was copied from another record. }
        setBy: { description: The name of the person who set it. Absent for a copy. }
        checked: { description: "False while it is a copy, or withholds a phrase, that no one has kept." }
        sources: { description: Where a copy came from. Empty if that was not recorded. }
        copies: { description: "Its direct copies, in cases that the caller can open." }
        otherCopies: { description: How many more cases have a direct copy. }
    ProtectionSource:
      x-record: org.candour.api.cases.protections.ProtectionsResponse$CopiedFrom
      properties:
        reference: { description: The case or referral. Absent unless the caller can open it. }
        referral: { description: Whether `reference` is that of a public referral. }
        state: { description: What has become of the original. It is `hidden` if the caller cannot open its record. }
    ProtectionCopy:
      x-record: org.candour.api.cases.protections.ProtectionsResponse$CopiedTo
    ProtectionPhrase:
      x-record: org.candour.api.cases.protections.ProtectionsResponse$Words
      properties:
        places: { description: The entries in this case that repeat it. }
        canAllow: { description: "False for a house or postcode, and once it is allowed." }
        alsoCovered: { description: Whether another protection in this case withholds it too. }
    AccessRequest:
      type: object
      required: [reference, reason]
      additionalProperties: false
      properties:
        reference: { type: string, maxLength: 200 }
        reason: { type: string, maxLength: 20000 }
    AccessAsked:
      x-record: org.candour.api.cases.access.AccessRequestsResource$Asked
    AccessSaid:
      x-record: org.candour.api.cases.access.CaseAccessResource$AccessRecorded
      properties:
        open: { description: Whether the caller still has access to the case. }
    Access:
      x-record: org.candour.api.cases.access.CaseAccessResponse
      properties:
        answers: { description: Whether the caller handles access requests. }
        declares: { description: Whether the caller may declare conflicts of interest for others. }
        agencies:
          description: |
            The representatives of each agency involved in the case. An agency contact sees only their own agency.
    AccessAgency:
      x-record: org.candour.api.cases.access.CaseAccessResponse$AgencyPart
      properties:
        people: { description: "The named representatives, with the contact first." }
        standIns: { description: The people who act for the agency while it has no contact. }
    AccessNamed:
      x-record: org.candour.api.cases.access.CaseAccessResponse$Named
      properties:
        telephone: { description: Business unit only. }
        coveredBy: { description: Who covers for them today. }
        coveredUntil: { description: The last day of the cover. }
    AccessReader:
      x-record: org.candour.api.cases.access.CaseAccessResponse$Reader
      properties:
        grounds: { description: "The reasons for access, as text." }
        until: { description: The last day of access granted on request. }
    AccessWaiting:
      x-record: org.candour.application.cases.access.AccessView$Waiting
      properties:
        forPanel: { description: "Present, and true, if the business unit made the request for a guest of the case's panel." }
    AccessExcluded:
      x-record: org.candour.api.cases.access.CaseAccessResponse$Excluded
    Cases:
      x-record: org.candour.api.cases.CaseListResponse
      properties:
        mark: { description: "The change feed cursor. Send it as `since` to get the changes after this response." }
        more: { description: "With `since`: whether more changes are available now." }
    ToRefer:
      type: object
      additionalProperties: false
      properties:
        facts: { $ref: "#/components/schemas/AnswerMap" }
        relatives: { type: array, maxItems: 60, items: { $ref: "#/components/schemas/ReferredRelative" } }
    FoundCases:
      x-record: org.candour.api.cases.CaseSearchResponse
      properties:
        meetings: { description: Meetings whose general notes or file names match. }
        referrals: { description: "Waiting and declined public referrals that match, if you may read them. They are not cases." }
        notSearched: { description: "A description of what the search excludes. Empty for a look-up by reference." }
    FoundReferral:
      x-record: org.candour.application.work.search.SearchResults$ReferralMatch
      properties:
        declined: { description: Whether it was declined. Otherwise it is waiting. }
    SearchPaging:
      x-record: org.candour.api.cases.CaseSearchResponse$Paging
      description: Absent when all results are returned at once.
      properties:
        more: { description: "Whether more cases match than were counted. At least 1,000 are counted." }
    FoundCase:
      x-record: org.candour.api.cases.CaseSearchResponse$Row
      properties:
        initials: { description: The initials of the case's subject. }
        place: { description: The sequence number of the matching entry. Absent for a match on reference or name. }
        entry: { description: A description of that entry. }
        foundIn: { description: Where the text was found. }
    CaseRow:
      x-record: org.candour.api.cases.CaseListResponse$Row
      properties:
        status: { description: "open, concluded, passed-on (to another area) or opened-by-mistake." }
        nextDue: { description: "The instant at which the case's next deadline is missed. For work that is due on a day, it is the midnight after that day." }
        nextDueDate: { description: "The day on which that work is due, as the pages show it." }
        reviews: { description: The reviews whose progress the caller may see. }
    ReviewSummary:
      x-record: org.candour.api.cases.ReviewProgressResponse
      properties:
        stage: { description: Absent if the review is completed or its framework has no stages. }
        outcome: { description: The id of the option that was decided. }
        returnsRequested: { description: The number of agencies in the latest request for returns. }
        name: { description: "What the review is called. It follows the outcome, if the caller may know that." }
        phase: { description: "What the review has become, such as a practice review that is being drafted. Without a phase in the policy, it is the name that the outcome gave the review." }
    OpenBusiness:
      x-record: org.candour.api.work.business.GroupsResponse
    BusinessGroup:
      x-record: org.candour.api.work.business.GroupsResponse$Group
      properties:
        holders: { description: The names of those who hold the role. Empty for a body. }
        meetBy: { description: "When the policy next requires a meeting, if none is booked." }
    BusinessGroupMeeting:
      x-record: org.candour.api.work.business.GroupsResponse$Meeting
    OpenBusinessItem:
      x-record: org.candour.api.work.business.GroupsResponse$Item
      properties:
        reference: { description: Present for a matter. }
        duty: { description: Present for a recurring task. }
        item: { description: Present for an item passed to the group. Its content is in the body's upcoming business. }
    StartableBusiness:
      x-record: org.candour.api.work.business.GroupsResponse$Startable
      properties:
        matter: { description: "Whether it is opened in a register, rather than referred as a case." }
    GroupRecords:
      x-record: org.candour.api.work.business.GroupsResource$GroupRecordsResponse
      properties:
        registers: { description: The ids of its registers that hold something. }
        minutes: { description: "The meetings that have confirmed minutes, newest first." }
    Registers:
      x-record: org.candour.api.cases.matters.RegistersResponse
    RegisterSummary:
      x-record: org.candour.api.cases.matters.RegistersResponse$Summary
      properties:
        open: { type: integer, description: How many have a step outstanding. }
        total: { type: integer }
    Register:
      x-record: org.candour.api.cases.matters.RegisterResponse
      properties:
        columns: { description: The ids of the questions that the register page shows. }
    Matter:
      x-record: org.candour.api.cases.matters.RegisterResponse$MatterResponse
      properties:
        direction: { description: Absent until it has been scored twice. }
        openActions: { type: integer }
    MatterScore:
      x-record: org.candour.api.cases.matters.RegisterResponse$ScoreResponse
    NewMatter:
      type: object
      required: [answers]
      additionalProperties: false
      properties:
        answers: { $ref: "#/components/schemas/AnswerMap" }
        basis: { $ref: "#/components/schemas/Basis" }
        happened: { $ref: "#/components/schemas/GivenWhen" }
        why: { type: string, maxLength: 20000 }
    Referrer:
      type: object
      description: The person who is referring. These become the answers `referred-by-name` and so on.
      additionalProperties: false
      properties:
        name: { type: string, maxLength: 200 }
        organisation: { type: string, maxLength: 200 }
        email: { type: string, maxLength: 200 }
        telephone: { type: string, maxLength: 200 }
    PublicReferralEntry:
      type: object
      required: [type, referrer]
      additionalProperties: false
      properties:
        type: { type: string, maxLength: 200 }
        agency: { type: string, maxLength: 200, description: "Leave it out and give `referrer.organisation` if it is not listed." }
        referrer: { $ref: "#/components/schemas/Referrer" }
        facts: { $ref: "#/components/schemas/AnswerMap" }
        subject: { $ref: "#/components/schemas/FamilyDetails" }
        relatives:
          type: array
          maxItems: 60
          items: { $ref: "#/components/schemas/ReferredRelative" }
        answers: { $ref: "#/components/schemas/AnswerMap" }
        files:
          type: array
          maxItems: 5
          items:
            type: object
            required: [name, content]
            additionalProperties: false
            properties:
              name: { type: string, maxLength: 200 }
              content: { type: string, format: byte, maxLength: 2097152 }
    PublicReferralsEntry:
      type: object
      description: Give either `turn` or `decline`.
      additionalProperties: false
      properties:
        turn: { type: string, enum: ["on", "off"] }
        decline:
          type: object
          description: If one of the referrals has already been decided, none is declined.
          required: [referrals, reason]
          additionalProperties: false
          properties:
            referrals: { type: array, minItems: 1, items: { type: string, maxLength: 200 } }
            reason: { type: string }
    PublicReferralAction:
      type: object
      required: [do]
      additionalProperties: false
      properties:
        do: { type: string, enum: [accept, accept-led-elsewhere, add-to-case, decline, declare-conflict, end-conflict, place-hold, lift-hold, erase] }
        person: { type: string, maxLength: 200, description: "For `declare-conflict` and `end-conflict`: the id of the person." }
        agency: { type: string, maxLength: 200, description: "For `accept`: replaces the agency that the referrer gave." }
        unlisted: { type: boolean, description: "For `accept`: records the referrer under no agency." }
        why: { type: string, maxLength: 20000, description: "For `accept`: the reason for departing from a rule." }
        type: { type: string, maxLength: 200, description: "For `accept`: replaces the type of review that the referrer chose, and keeps the date. Put any answers that it requires, and the referral lacks, in `answers`. For `accept-led-elsewhere`: a type of review that another area leads." }
        answers: { $ref: "#/components/schemas/AnswerMap" }
        case: { type: string, maxLength: 200, description: "For `add-to-case`: the case reference." }
        people:
          type: array
          description: "For `add-to-case`. Anyone who is not listed stays in the referral and is left out of the family."
          items:
            type: object
            required: [person, as]
            additionalProperties: false
            properties:
              person: { type: string, maxLength: 200, description: "`person-0` is the person referred, and `person-1` is under the heading Person 1." }
              as: { type: string, enum: [existing, relative, subject, left-out] }
              member: { type: string, maxLength: 200, description: "For `existing`: their id in the family. For someone new: whose relative they are, if not as the referral says." }
              relationship: { type: string, maxLength: 200, description: "For someone new: replaces the relationship that the referrer gave." }
        warnings:
          type: array
          description: "For `add-to-case`. Earlier warnings stay in place."
          items:
            type: object
            required: [person]
            additionalProperties: false
            properties:
              person: { type: string, maxLength: 200, description: "An id in the family, or one from `people`." }
              doNotContact: { type: boolean }
              hideAddress: { type: boolean, description: "Whether anyone would be in danger if their address were known. A mark or warning requires it. False never reveals an address that is already hidden." }
              safetyWarning: { type: string, maxLength: 20000 }
        reason: { type: string, maxLength: 20000, description: "Required to decline, to erase, and to place or lift a hold." }
        confirm: { type: string, enum: [cannot be undone], description: "Required for `erase`." }
    ReferredPersonChoice:
      type: object
      required: [person, as]
      additionalProperties: false
      properties:
        person: { type: string, maxLength: 200, description: "`person-0` is the person referred, and `person-1` is under the heading Person 1." }
        as: { type: string, enum: [existing, relative, subject, left-out] }
        member: { type: string, maxLength: 200, description: "For `existing`: their id in the family. For someone new: whose relative they are, if not as the referral says." }
        relationship: { type: string, maxLength: 200, description: "For someone new: replaces the relationship that the referrer gave." }
    ReferralContactWarning:
      type: object
      required: [person]
      additionalProperties: false
      properties:
        person: { type: string, maxLength: 200, description: "An id in the family, or one from `people`." }
        doNotContact: { type: boolean }
        hideAddress: { type: boolean, description: "Whether anyone would be in danger if their address were known. A mark or warning requires it. False never reveals an address that is already hidden." }
        safetyWarning: { type: string, maxLength: 20000 }
    FurtherReferral:
      type: object
      description: Send either `referral` or `duplicate`.
      additionalProperties: false
      properties:
        referral: { $ref: "#/components/schemas/Referral" }
        duplicate: { type: string, maxLength: 200, description: "The reference of a case with one referral, and no return or decision. Its referral, files and protections are added, and it closes." }
        people:
          type: array
          description: Anyone who is not listed stays in the referral and is left out of the family.
          items: { $ref: "#/components/schemas/ReferredPersonChoice" }
        warnings:
          type: array
          description: Earlier warnings stay in place.
          items: { $ref: "#/components/schemas/ReferralContactWarning" }
    PublicReferralReceipt:
      x-record: org.candour.api.cases.referral.PublicReferralFormResource$ReceiptResponse
    PublicReferral:
      x-record: org.candour.api.cases.referral.PublicReferralResponse
      properties:
        warnings: { description: "The policy's warnings, while the caller can accept it. They do not prevent acceptance." }
        namedMembers: { description: "The ids of the members whom it seems to name, and for whom no conflict is recorded." }
        conflicts: { description: The ids of the members whose conflict of interest is recorded on the referral itself. }
    PublicReferrals:
      x-record: org.candour.api.cases.referral.PublicReferralResponse$Listed
    PublicReferralSummary:
      x-record: org.candour.api.cases.referral.PublicReferralResponse$Summary
    PublicReferralAnswer:
      x-record: org.candour.api.cases.referral.PublicReferralResponse$SentAnswer
    CaseReferrals:
      x-record: org.candour.api.cases.referral.CaseReferralsResource$Listed
    CaseReferral:
      x-record: org.candour.api.cases.referral.CaseReferralsResource$Item
    PublicReferralFile:
      x-record: org.candour.api.cases.referral.PublicReferralResponse$SentFile
    Referral:
      type: object
      required: [type, agency]
      additionalProperties: false
      properties:
        type: { type: string, maxLength: 200, description: The id of a review type in the framework. }
        agency: { type: string, maxLength: 200, description: "The id of the referring agency. For one that is not listed, the business unit sends an empty string and `referrer.organisation`." }
        referrer: { $ref: "#/components/schemas/Referrer" }
        facts: { $ref: "#/components/schemas/AnswerMap" }
        subject: { $ref: "#/components/schemas/FamilyDetails" }
        relatives:
          type: array
          maxItems: 60
          description: The family and household. They get ids in order, from `relative-1`, and each may be related to an earlier one.
          items: { $ref: "#/components/schemas/ReferredRelative" }
        answers: { $ref: "#/components/schemas/AnswerMap" }
        basis: { $ref: "#/components/schemas/Basis" }
        happened: { $ref: "#/components/schemas/GivenWhen" }
        why: { type: string, maxLength: 20000 }
    CaseEntry:
      description: A case operation, selected by `do`.
      oneOf:
        - $ref: "#/components/schemas/OpenReview"
        - $ref: "#/components/schemas/RecordFacts"
        - $ref: "#/components/schemas/NameAgencies"
        - $ref: "#/components/schemas/AskAgencies"
        - $ref: "#/components/schemas/RemindAgencies"
        - $ref: "#/components/schemas/SendNotice"
        - $ref: "#/components/schemas/AgreeActions"
        - $ref: "#/components/schemas/AnswerRecommendation"
        - $ref: "#/components/schemas/DeclineActionTime"
        - $ref: "#/components/schemas/SetMeasure"
        - $ref: "#/components/schemas/ProposeRecommendation"
        - $ref: "#/components/schemas/ProposeActions"
        - $ref: "#/components/schemas/ChangeProposedAction"
        - $ref: "#/components/schemas/RemoveProposal"
        - $ref: "#/components/schemas/AdoptProposal"
        - $ref: "#/components/schemas/BookImpactCheck"
        - $ref: "#/components/schemas/RecordImpact"
        - $ref: "#/components/schemas/NameFamilyContact"
        - $ref: "#/components/schemas/AddPractitioner"
        - $ref: "#/components/schemas/ChangeContactDetails"
        - $ref: "#/components/schemas/RecordContact"
        - $ref: "#/components/schemas/NoteContact"
        - $ref: "#/components/schemas/MakePromise"
        - $ref: "#/components/schemas/ClosePromise"
        - $ref: "#/components/schemas/PauseContact"
        - $ref: "#/components/schemas/ResumeContact"
        - $ref: "#/components/schemas/UpdateProceedings"
        - $ref: "#/components/schemas/ChangeAction"
        - $ref: "#/components/schemas/AnswerAction"
        - $ref: "#/components/schemas/RemindActions"
        - $ref: "#/components/schemas/DoStep"
        - $ref: "#/components/schemas/PlanDay"
        - $ref: "#/components/schemas/Decide"
        - $ref: "#/components/schemas/Endorse"
        - $ref: "#/components/schemas/Extend"
        - $ref: "#/components/schemas/RaiseDisagreement"
        - $ref: "#/components/schemas/EscalateDisagreement"
        - $ref: "#/components/schemas/SettleDisagreement"
        - $ref: "#/components/schemas/AddRelative"
        - $ref: "#/components/schemas/ChangeFamilyMember"
        - $ref: "#/components/schemas/RemoveRelative"
        - $ref: "#/components/schemas/RecordSubject"
        - $ref: "#/components/schemas/WithdrawSubject"
        - $ref: "#/components/schemas/RecordDeath"
        - $ref: "#/components/schemas/WithdrawDeath"
        - $ref: "#/components/schemas/NoteScrutiny"
        - $ref: "#/components/schemas/AnswerChallenge"
        - $ref: "#/components/schemas/DecideAgain"
        - $ref: "#/components/schemas/RecordPanelDisagreement"
        - $ref: "#/components/schemas/Agree"
        - $ref: "#/components/schemas/AnswerRecord"
        - $ref: "#/components/schemas/SetAside"
        - $ref: "#/components/schemas/SetAsideReview"
        - $ref: "#/components/schemas/PassToArea"
        - $ref: "#/components/schemas/StartDelay"
        - $ref: "#/components/schemas/ReviewDelay"
        - $ref: "#/components/schemas/EndDelay"
        - $ref: "#/components/schemas/SetTargets"
        - $ref: "#/components/schemas/Correct"
        - $ref: "#/components/schemas/Erase"
      discriminator:
        propertyName: do
        mapping:
          open-review: "#/components/schemas/OpenReview"
          record-facts: "#/components/schemas/RecordFacts"
          name-agencies: "#/components/schemas/NameAgencies"
          ask-agencies: "#/components/schemas/AskAgencies"
          remind-agencies: "#/components/schemas/RemindAgencies"
          send-notice: "#/components/schemas/SendNotice"
          agree-actions: "#/components/schemas/AgreeActions"
          answer-recommendation: "#/components/schemas/AnswerRecommendation"
          decline-action-time: "#/components/schemas/DeclineActionTime"
          set-measure: "#/components/schemas/SetMeasure"
          propose-recommendation: "#/components/schemas/ProposeRecommendation"
          propose-actions: "#/components/schemas/ProposeActions"
          change-proposed-action: "#/components/schemas/ChangeProposedAction"
          remove-proposal: "#/components/schemas/RemoveProposal"
          adopt-proposal: "#/components/schemas/AdoptProposal"
          book-impact-check: "#/components/schemas/BookImpactCheck"
          record-impact: "#/components/schemas/RecordImpact"
          name-family-contact: "#/components/schemas/NameFamilyContact"
          add-practitioner: "#/components/schemas/AddPractitioner"
          change-contact-details: "#/components/schemas/ChangeContactDetails"
          record-contact: "#/components/schemas/RecordContact"
          note-contact: "#/components/schemas/NoteContact"
          make-promise: "#/components/schemas/MakePromise"
          close-promise: "#/components/schemas/ClosePromise"
          pause-contact: "#/components/schemas/PauseContact"
          resume-contact: "#/components/schemas/ResumeContact"
          update-proceedings: "#/components/schemas/UpdateProceedings"
          change-action: "#/components/schemas/ChangeAction"
          answer-action: "#/components/schemas/AnswerAction"
          remind-actions: "#/components/schemas/RemindActions"
          do-step: "#/components/schemas/DoStep"
          plan-day: "#/components/schemas/PlanDay"
          decide: "#/components/schemas/Decide"
          endorse: "#/components/schemas/Endorse"
          extend: "#/components/schemas/Extend"
          raise-disagreement: "#/components/schemas/RaiseDisagreement"
          escalate-disagreement: "#/components/schemas/EscalateDisagreement"
          settle-disagreement: "#/components/schemas/SettleDisagreement"
          add-relative: "#/components/schemas/AddRelative"
          change-family-member: "#/components/schemas/ChangeFamilyMember"
          remove-relative: "#/components/schemas/RemoveRelative"
          record-subject: "#/components/schemas/RecordSubject"
          withdraw-subject: "#/components/schemas/WithdrawSubject"
          record-death: "#/components/schemas/RecordDeath"
          withdraw-death: "#/components/schemas/WithdrawDeath"
          note-scrutiny: "#/components/schemas/NoteScrutiny"
          answer-challenge: "#/components/schemas/AnswerChallenge"
          decide-again: "#/components/schemas/DecideAgain"
          record-panel-disagreement: "#/components/schemas/RecordPanelDisagreement"
          agree: "#/components/schemas/Agree"
          answer-record: "#/components/schemas/AnswerRecord"
          set-aside: "#/components/schemas/SetAside"
          set-aside-review: "#/components/schemas/SetAsideReview"
          pass-to-area: "#/components/schemas/PassToArea"
          start-delay: "#/components/schemas/StartDelay"
          review-delay: "#/components/schemas/ReviewDelay"
          end-delay: "#/components/schemas/EndDelay"
          set-targets: "#/components/schemas/SetTargets"
          correct: "#/components/schemas/Correct"
          erase: "#/components/schemas/Erase"
    OpenReview:
      description: |
        Opens another review in the case, with any additional facts. A review that a decision opens with
        `decided as` needs no form: leave out `agency`, `referrer` and `answers`. A review that replaces
        another from the same referrer keeps its referral date, unless you say when it happened.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, type]
          properties:
            do: { type: string, enum: [open-review] }
            type: { type: string, maxLength: 200 }
            agency: { type: string, maxLength: 200, description: "The id of the referring agency. For one that is not listed, the business unit leaves it out and sends `referrer.organisation`." }
            referrer: { $ref: "#/components/schemas/Referrer" }
            facts: { $ref: "#/components/schemas/AnswerMap" }
            answers: { $ref: "#/components/schemas/AnswerMap" }
            replaces:
              type: array
              maxItems: 100
              items: { type: string, maxLength: 200 }
              description: |
                The ids of the case's reviews that the new one replaces, which then end. Only the business unit can name a review
                that the policy still allows. Without it no review ends.
    RecordFacts:
      description: Records facts, or that they are not known.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, facts]
          properties:
            do: { type: string, enum: [record-facts] }
            facts: { $ref: "#/components/schemas/AnswerMap" }
    NameAgencies:
      description: Names the agencies that are asked for information.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, agencies]
          properties:
            do: { type: string, enum: [name-agencies] }
            review: { type: string, maxLength: 200 }
            agencies: { type: array, minItems: 1, uniqueItems: true, maxItems: 100, items: { type: string, maxLength: 200 } }
    AskAgencies:
      description: |
        Requests agency returns for a step. Each new agency is added to the review and its contact is emailed. A
        different deadline requires `why`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, step]
          properties:
            do: { type: string, enum: [ask-agencies] }
            review: { type: string, maxLength: 200 }
            step: { type: string, maxLength: 200 }
            agencies: { type: array, uniqueItems: true, maxItems: 100, items: { type: string, maxLength: 200 } }
            contacts:
              type: array
              description: The contact for each agency in this case.
              items: { $ref: "#/components/schemas/AgencyContact" }
            words: { type: string, maxLength: 20000, description: "Text added to the policy's questions. It is never emailed." }
            days:
              type: array
              description: The due dates of agencies with a different deadline.
              items: { $ref: "#/components/schemas/AgencyDay" }
    AgencyContact:
      type: object
      required: [agency, person]
      properties:
        agency: { type: string, maxLength: 200 }
        person: { type: string, minLength: 1, maxLength: 80 }
    AgencyDay:
      type: object
      required: [agency, until]
      properties:
        agency: { type: string, maxLength: 200 }
        until: { $ref: "#/components/schemas/GivenDay" }
    AgreeActions:
      description: Records a review's recommendation and its actions. Either can be omitted.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review]
          properties:
            do: { type: string, enum: [agree-actions] }
            review: { type: string, maxLength: 200 }
            step: { type: string, maxLength: 200, description: "The step that they came from, if the framework has one." }
            recommendation: { type: string, maxLength: 200, description: An existing recommendation. }
            recommends: { type: string, maxLength: 20000, description: "The text of a new recommendation." }
            how: { type: string, maxLength: 20000, description: "How practice should change. It is required with `recommends` if the framework has `each says how`." }
            actions: { type: array, items: { $ref: "#/components/schemas/NewAction" } }
    ProposeRecommendation:
      description: "Proposes a recommendation, or changes one. The step that agrees it adopts it. Reviewer or business unit only."
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, recommends]
          properties:
            do: { type: string, enum: [propose-recommendation] }
            review: { type: string, maxLength: 200 }
            changes: { type: string, maxLength: 200, description: "A proposal or an adopted recommendation to reword. Once adopted, the new words supersede the old and keep their actions and response." }
            recommends: { type: string, maxLength: 20000 }
            how: { type: string, maxLength: 20000, description: "How practice should change. Required if the framework has `each says how`." }
    ProposeActions:
      description: "Like `agree-actions`, but no owner is told and nothing is counted until the plan is agreed. Business unit only."
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review]
          properties:
            do: { type: string, enum: [propose-actions] }
            review: { type: string, maxLength: 200 }
            recommendation: { type: string, maxLength: 200, description: "An existing recommendation, or a proposed one." }
            recommends: { type: string, maxLength: 20000, description: "The text of a recommendation to propose with them." }
            how: { type: string, maxLength: 20000 }
            actions: { type: array, items: { $ref: "#/components/schemas/NewAction" } }
    ChangeProposedAction:
      description: "Replaces a proposed action. Business unit only."
      allOf:
        - $ref: "#/components/schemas/Terms"
        - $ref: "#/components/schemas/NewAction"
        - type: object
          required: [do, proposal]
          properties:
            do: { type: string, enum: [change-proposed-action] }
            proposal: { type: string, maxLength: 200 }
            recommendation: { type: string, maxLength: 200, description: "The recommendation or proposal that it addresses." }
    RemoveProposal:
      description: "Removes a proposal. The reviewer can remove only a recommendation."
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, proposal]
          properties:
            do: { type: string, enum: [remove-proposal] }
            proposal: { type: string, maxLength: 200 }
    AdoptProposal:
      description: "Starts a proposed action at once, or adopts a recommendation that no step is left to adopt. Business unit only."
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, proposal]
          properties:
            do: { type: string, enum: [adopt-proposal] }
            proposal: { type: string, maxLength: 200 }
    AnswerRecommendation:
      description: "Records the partnership's response to a recommendation. The latest applies. Business unit only."
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, recommendation, response]
          properties:
            do: { type: string, enum: [answer-recommendation] }
            recommendation: { type: string, maxLength: 200 }
            response: { type: string, enum: [accepted, not-accepted, met-another-way, superseded] }
            reason: { type: string, maxLength: 20000, description: "Required unless it is accepted." }
            supersededBy: { type: string, maxLength: 200, description: The recommendation that replaces it. }
            reworded: { type: boolean, description: "Whether `supersededBy` is the same recommendation in new words, which then takes its actions, response, themes and findings. It must be a later recommendation of the same review." }
    DeclineActionTime:
      description: "Declines an owner's request for more time. To agree, use `change-action`. Business unit only."
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, action, reason]
          properties:
            do: { type: string, enum: [decline-action-time] }
            action: { type: string, maxLength: 200 }
            reason: { type: string, maxLength: 20000 }
    SetMeasure:
      description: "Adds or replaces an action's measure of success. Business unit only."
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, action, measure]
          properties:
            do: { type: string, enum: [set-measure] }
            action: { type: string, maxLength: 200 }
            measure: { type: string, maxLength: 20000, description: "How success will be measured." }
    BookImpactCheck:
      description: "Sets the date and method of a completed action's impact check. Business unit only."
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, action, "on", method]
          properties:
            do: { type: string, enum: [book-impact-check] }
            action: { type: string, maxLength: 200 }
            "on": { $ref: "#/components/schemas/GivenDay" }
            method: { type: string, maxLength: 20000, description: "For example, an audit of ten case files." }
    RecordImpact:
      description: "Records whether a completed action changed practice. `too-early` needs the date of the next check. Business unit only."
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, action, result, evidence]
          properties:
            do: { type: string, enum: [record-impact] }
            action: { type: string, maxLength: 200 }
            result: { type: string, enum: [improved, unchanged, too-early] }
            evidence: { type: string, maxLength: 20000, description: "What the check found." }
            next: { $ref: "#/components/schemas/GivenDay" }
    NameFamilyContact:
      description: "Names the person who leads contact with the family, which gives them access to the case. Business unit only."
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person]
          properties:
            do: { type: string, enum: [name-family-contact] }
            person: { type: string, minLength: 1, maxLength: 80 }
    AddPractitioner:
      description: "Adds a practitioner, who gains no access. Ids are given in order, from `practitioner-1`."
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, details]
          properties:
            do: { type: string, enum: [add-practitioner] }
            details: { $ref: "#/components/schemas/PersonContactDetails" }
    ChangeContactDetails:
      description: "Changes the given contact details of a person, and keeps the others."
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, member, details]
          properties:
            do: { type: string, enum: [change-contact-details] }
            member: { type: string, maxLength: 200, description: "The id of a relative or practitioner, or `subject`." }
            details: { $ref: "#/components/schemas/PersonContactDetails" }
    RecordContact:
      description: "Records, for one person, a step that is repeated for each family member or practitioner."
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, step, member, outcome]
          properties:
            do: { type: string, enum: [record-contact] }
            review: { type: string, maxLength: 200 }
            step: { type: string, maxLength: 200 }
            member: { type: string, maxLength: 200, description: "The id of a relative or practitioner, or `subject`." }
            outcome: { type: string, enum: [done, declined, not-reached, not-attempted] }
            note: { type: string, maxLength: 20000, description: "What was said or done. For `not-attempted`, the reason is required." }
            publicationView: { type: string, maxLength: 20000, description: "A relative's view on publication. Unlike `note`, it is shown to everyone who reads the review." }
    NoteContact:
      description: "Notes a call, visit or letter that belongs to no step."
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, member, note]
          properties:
            do: { type: string, enum: [note-contact] }
            member: { type: string, maxLength: 200, description: "The id of a relative or practitioner, or `subject`." }
            note: { type: string, maxLength: 20000, description: "What was said or done." }
    MakePromise:
      description: "Records a promise to a member of the family. Ids are given in order, from `promise-1`."
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, member, text, due]
          properties:
            do: { type: string, enum: [make-promise] }
            member: { type: string, maxLength: 200, description: "The id of a relative or practitioner, or `subject`." }
            text: { type: string, maxLength: 20000, description: "What was promised." }
            due: { $ref: "#/components/schemas/GivenDay" }
    ClosePromise:
      description: "Closes a promise to the family."
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, promise, note]
          properties:
            do: { type: string, enum: [close-promise] }
            promise: { type: string, maxLength: 200 }
            note: { type: string, maxLength: 20000, description: "What was done about it." }
    PauseContact:
      description: |
        Records that the family must not be approached, or replaces the details of the open pause. It stops letters to
        relatives and subjects, and lasts until `resume-contact`. It moves no deadline. Business unit only.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, askedBy, checkOn]
          properties:
            do: { type: string, enum: [pause-contact] }
            askedBy: { type: string, maxLength: 200 }
            since: { $ref: "#/components/schemas/GivenDay", description: "When they asked, which may be before the referral. The default is the open pause's date, or else today." }
            checkOn: { $ref: "#/components/schemas/GivenDay", description: In the next 12 months. It becomes a task. }
    ResumeContact:
      description: Ends the pause in contact with the family. Business unit only.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do]
          properties:
            do: { type: string, enum: [resume-contact] }
    UpdateProceedings:
      description: Adds a dated entry about parallel proceedings. Earlier answers stay. Business unit only.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, title, position]
          properties:
            do: { type: string, enum: [update-proceedings] }
            title: { type: string, maxLength: 200, description: "Which proceedings these are, such as a police investigation." }
            position: { type: string, maxLength: 20000, description: How they stand. Packs and draft reports quote it. }
            contact: { type: string, maxLength: 200 }
            telephone: { type: string, maxLength: 200 }
    ContactPause:
      x-record: org.candour.api.cases.ContactPauseResponse
      description: A request not to approach the family. Only full readers and those who handle contact are given it.
      properties:
        checkOn: { description: When the business unit is to check it. It does not end then. }
        askedBy: { description: Absent if it has been erased. }
    CaseProceedings:
      x-record: org.candour.api.cases.ProceedingsResource$ProceedingsResponse
    ProceedingsAnswer:
      x-record: org.candour.api.cases.ProceedingsResource$AnswerResponse
      properties:
        title: { description: "The proceedings that an update is about, or the question of an answer that is not text." }
        asAt: { description: "When it was given and any correction was made, in words." }
    PersonContactDetails:
      type: object
      description: |
        Details by id, in the same format as a case's facts. `{"notKnown": true}` clears one.

        - Family: `telephone`, `email`, `postal-address`, `preferences`, `advocate`, `language`, `safety-warning`, `date-to-avoid`.
        - Family: `hide-address`, true or false, as in a family member's details. Only the business unit can send false.
        - Family: `suspected`, true or false, for whether they are suspected of causing the harm. True stops their letters. By itself it makes no contact owed.
        - Practitioners: `name` (required), `role`, `organisation`, `telephone`, `email`.
        - Both: `left-out`, the reason why no contact with them is owed.
      additionalProperties: true
    ChangeAction:
      description: Changes an action's owner or due date.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, action, agency, by]
          properties:
            do: { type: string, enum: [change-action] }
            action: { type: string, maxLength: 200 }
            agency: { type: string, maxLength: 200 }
            person: { type: string, minLength: 1, maxLength: 80 }
            by: { $ref: "#/components/schemas/GivenDay" }
            reason: { type: string, maxLength: 20000, description: "Required, unless this gives more time that the owner has asked for. Their reason then stands." }
    AnswerAction:
      description: Signs off an action's progress report, or reopens the action and states what remains to be done.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, action]
          properties:
            do: { type: string, enum: [answer-action] }
            action: { type: string, maxLength: 200 }
            accepts: { type: boolean, default: false }
            text: { type: string, maxLength: 20000 }
    RemindActions:
      description: Emails a reminder to the owners of these actions and records it in the journal.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, actions]
          properties:
            do: { type: string, enum: [remind-actions] }
            actions: { type: array, minItems: 1, uniqueItems: true, maxItems: 100, items: { type: string, maxLength: 200 } }
    OwnNotes:
      x-record: org.candour.api.cases.notes.PrivateNotesResource$PrivateNotesResponse
    OwnNote:
      x-record: org.candour.api.cases.notes.PrivateNotesResource$PrivateNotesResponse$NoteResponse
      properties:
        note: { description: The note's id. }
        by: { description: "The due date, if the note is a task." }
    OwnTasks:
      x-record: org.candour.api.cases.notes.PrivateTasksResource$PrivateTasksResponse
    OwnTask:
      x-record: org.candour.api.cases.notes.PrivateTasksResource$PrivateTasksResponse$TaskResponse
      properties:
        reference: { description: The case. }
        note: { description: The note's id within the case. }
    OwnNoteEntry:
      type: object
      additionalProperties: false
      properties:
        note: { type: string, maxLength: 40, description: "The id of the note to replace, or a client-generated id. Omit to create a new note." }
        text: { type: string, maxLength: 10000, description: "Empty text deletes the note." }
        by: { $ref: "#/components/schemas/GivenDay" }
        done: { type: boolean, default: false }
    RemindAgencies:
      description: Emails a reminder to the contacts of agencies with outstanding returns and records it in the journal.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, step, agencies]
          properties:
            do: { type: string, enum: [remind-agencies] }
            review: { type: string, maxLength: 200 }
            step: { type: string, maxLength: 200 }
            agencies: { type: array, minItems: 1, uniqueItems: true, maxItems: 100, items: { type: string, maxLength: 200 } }
    ReturnEntry:
      description: An operation on an agency's return, selected by `do`.
      oneOf:
        - $ref: "#/components/schemas/SaveReturn"
        - $ref: "#/components/schemas/SendReturn"
        - $ref: "#/components/schemas/AskForWord"
        - $ref: "#/components/schemas/HandBackReturn"
        - $ref: "#/components/schemas/TakeBackReturn"
      discriminator:
        propertyName: do
        mapping:
          save-return: "#/components/schemas/SaveReturn"
          send-return: "#/components/schemas/SendReturn"
          ask-for-word: "#/components/schemas/AskForWord"
          hand-back-return: "#/components/schemas/HandBackReturn"
          take-back-return: "#/components/schemas/TakeBackReturn"
    SaveReturn:
      description: Saves draft answers, which only the agency can see. Blank text removes an answer.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, answers]
          properties:
            do: { type: string, enum: [save-return] }
            answers: { $ref: "#/components/schemas/AnswerMap" }
            seen: { type: object, additionalProperties: { type: integer }, description: "The `seen` value last read for each saved answer, keyed by id. If a colleague has since changed one, nothing is recorded and the response is 412." }
    SendReturn:
      description: Sends the return. Only `answers` is submitted, and the saved draft is cleared.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do]
          properties:
            do: { type: string, enum: [send-return] }
            answer: { type: string, maxLength: 200, description: "The chosen response, if the framework lists responses." }
            answers: { $ref: "#/components/schemas/AnswerMap" }
            seen: { type: object, additionalProperties: { type: integer }, description: "The `seen` value last read for each saved answer, keyed by id. If a colleague has since changed one, nothing is recorded and the response is 412." }
    AskForWord:
      description: |
        Asks a manager of the agency for approval, if the policy requires it. The manager sends the return with
        `send-return`, or hands it back.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, manager]
          properties:
            do: { type: string, enum: [ask-for-word] }
            manager: { type: string, maxLength: 80, description: "The `person` id of one of the return's `colleagues`." }
            answer: { type: string, maxLength: 200, description: "The agency's proposed response, if the framework lists responses." }
            seen: { type: object, additionalProperties: { type: integer }, description: "As for sending the return." }
    HandBackReturn:
      description: Hands the return back to its author. For the manager who was asked to approve it.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, reason]
          properties:
            do: { type: string, enum: [hand-back-return] }
            reason: { type: string, maxLength: 20000, description: The changes required. }
    TakeBackReturn:
      description: Withdraws a sent return, provided that the decision makers have not read it. The journal still shows that it was sent.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do]
          properties:
            do: { type: string, enum: [take-back-return] }
    DoStep:
      description: Records a duty as done.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, step]
          properties:
            do: { type: string, enum: [do-step] }
            review: { type: string, maxLength: 200, description: Absent for a case duty. }
            step: { type: string, maxLength: 200 }
            agency: { type: string, maxLength: 200, description: "The agency, if each involved agency owes the duty." }
            answer: { type: string, maxLength: 200, description: "The chosen response, if the framework lists responses." }
            answers: { $ref: "#/components/schemas/AnswerMap" }
    SendNotice:
      description: |
        Emails a notice that the framework requires to all its recipients. The step is recorded as done once all the
        emails have been sent.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, step]
          properties:
            do: { type: string, enum: [send-notice] }
            review: { type: string, maxLength: 200, description: Absent for a case duty. }
            step: { type: string, maxLength: 200 }
    PlanDay:
      description: |
        Sets or changes a step's planned date, and any deadlines counted back from it. A date that a rule blocks, or
        that is too early, is refused. A late date requires a reason.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, step, "on"]
          properties:
            do: { type: string, enum: [plan-day] }
            review: { type: string, maxLength: 200, description: Absent for a case duty. }
            step: { type: string, maxLength: 200 }
            "on": { $ref: "#/components/schemas/GivenWhen" }
    Decide:
      description: Records a post holder's decision. A body decides at its meeting instead. Requires `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, step, option]
          properties:
            do: { type: string, enum: [decide] }
            review: { type: string, maxLength: 200 }
            step: { type: string, maxLength: 200 }
            option: { type: string, maxLength: 200 }
            answers: { $ref: "#/components/schemas/AnswerMap" }
    Endorse:
      description: |
        Responds to another party's decision. One member cannot respond for a body: each member sends `agree`, or the
        body decides at a meeting. Requires `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, step, outcome]
          properties:
            do: { type: string, enum: [endorse] }
            review: { type: string, maxLength: 200 }
            step: { type: string, maxLength: 200 }
            outcome: { type: string, maxLength: 200 }
            answers: { $ref: "#/components/schemas/AnswerMap" }
    Extend:
      description: |
        Extends a rule's time limit to the end of a given day. If a body grants the extension, each member sends
        `agree`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, step, rule, until, reason]
          properties:
            do: { type: string, enum: [extend] }
            review: { type: string, maxLength: 200, description: Absent for a case duty. }
            step: { type: string, maxLength: 200 }
            rule: { type: string, maxLength: 200 }
            until: { $ref: "#/components/schemas/GivenDay" }
            reason: { type: string, maxLength: 20000 }
    RaiseDisagreement:
      description: Records that the decision makers disagree, and escalates the question.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, step, reason]
          properties:
            do: { type: string, enum: [raise-disagreement] }
            review: { type: string, maxLength: 200 }
            step: { type: string, maxLength: 200 }
            reason: { type: string, maxLength: 20000 }
    EscalateDisagreement:
      description: |
        Escalates a disagreement to the next level, whose number is the option in the offer. A body escalates at its
        meeting instead, with `disagree-on-item`. Requires `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, step, rung, reason]
          properties:
            do: { type: string, enum: [escalate-disagreement] }
            review: { type: string, maxLength: 200 }
            step: { type: string, maxLength: 200 }
            rung: { type: integer, minimum: 1, description: "The target escalation level, starting at 1." }
            reason: { type: string, maxLength: 20000 }
    AddRelative:
      description: Adds a relative or member of the household, up to 60. Business unit only. Ids are given in order, from `relative-1`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, details]
          properties:
            do: { type: string, enum: [add-relative] }
            details: { $ref: "#/components/schemas/FamilyDetails" }
    ChangeFamilyMember:
      description: Changes the given details of a relative or of the subject, and keeps the others. Business unit only.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, member, details]
          properties:
            do: { type: string, enum: [change-family-member] }
            member: { type: string, maxLength: 200, description: "A relative's id, or `subject`." }
            details: { $ref: "#/components/schemas/FamilyDetails" }
    RemoveRelative:
      description: Removes a relative from the family. Their details stay in the journal until erased. Business unit only.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, member]
          properties:
            do: { type: string, enum: [remove-relative] }
            member: { type: string, maxLength: 200 }
    RecordSubject:
      description: |
        Makes a relative a further subject of the review, or changes the given facts of one. Business unit only.
        A fact about the incident is the first subject's until it is given. Any other is unknown until it is given.
        Their name, date of birth, address and sex are family details.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, member]
          properties:
            do: { type: string, enum: [record-subject] }
            member: { type: string, maxLength: 200, description: "A relative's id." }
            facts: { $ref: "#/components/schemas/AnswerMap" }
    WithdrawSubject:
      description: Corrects the record, so that a relative is no longer a subject. They stay in the family. Business unit only.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, member]
          properties:
            do: { type: string, enum: [withdraw-subject] }
            member: { type: string, maxLength: 200 }
    RecordDeath:
      description: |
        Records that a subject has died. Business unit only. A notice that it raises counts from now or, if it is sent
        as a report, from `happened`: when the death became known. Send it again to change either date.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, member]
          properties:
            do: { type: string, enum: [record-death] }
            member: { type: string, maxLength: 200, description: "A subject's id in the family." }
            diedOn: { type: string, maxLength: 200, description: "The date of death, if known, such as `2026-03-12` or `2026-03`." }
            kind: { type: string, maxLength: 200, description: "The policy's coded answer, only if several of them mean a death." }
    WithdrawDeath:
      description: Withdraws a death that was recorded by mistake. Notices still owed for it lapse. Business unit only.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, member]
          properties:
            do: { type: string, enum: [withdraw-death] }
            member: { type: string, maxLength: 200 }
    FamilyDetails:
      type: object
      description: |
        Details of a person, with values as in `AnswerMap`. `{"notKnown": true}` clears one. A relative needs a name
        or a relationship. The subject has only `address`, `sex`, `ethnicity`, `disability` and `note`, without any
        that the framework asks for as a fact. An unborn subject also has `status: unborn` and `born`, until their date
        of birth is recorded as a fact.

        - `name`, `also-known-as`, `address`, `disability`, `note`: a line of text.
        - `relationship`, `second-relationship`: mother, father, parent, sister, brother, sibling,
          maternal-half-sibling, paternal-half-sibling, mothers-partner, fathers-partner, maternal-grandmother,
          maternal-grandfather, paternal-grandmother, paternal-grandfather, daughter, son, child, spouse, partner,
          former-partner, carer, other-relative or unrelated.
        - `related-to`, `second-related-to`: the id of the person to whom they have that relationship. The default is
          `subject`.
        - `born`, `died-on`: a full or partial date. For an unborn baby, `born` is the due date.
        - `status`: living, unborn or died. `sex`: female, male or other.
        - `ethnicity`: bangladeshi, chinese, indian, pakistani, other-asian, african, caribbean, other-black,
          white-and-asian, white-and-black-african, white-and-black-caribbean, other-mixed, white-british,
          white-irish, gypsy-or-irish-traveller, roma, other-white, arab or other.
        - `household`, `do-not-contact`: true or false.
        - `hide-address`: true if anyone would be in danger if the address were known, or else false.
          `do-not-contact` and `safety-warning` require it.
          An agency that is asked for a return reads true for each person whose address is withheld from it.
      additionalProperties: true
      example: { name: Leanne Hartwell, relationship: mother, born: "1999-06-02", household: true }
    ReferredRelative:
      type: object
      required: [details]
      additionalProperties: false
      properties:
        details: { $ref: "#/components/schemas/FamilyDetails" }
        alsoSubject: { type: boolean, description: Whether they are a further subject of the review. }
        facts: { $ref: "#/components/schemas/AnswerMap" }
    Family:
      x-record: org.candour.api.cases.family.FamilyResponse
      properties:
        subjects: { description: "Every subject, the first one first. Other responses describe only the first." }
    ReviewSubject:
      x-record: org.candour.api.cases.SubjectResponse
      properties:
        member: { description: The person's id within the case. }
        harm: { description: "Death or serious harm, with its date, as text." }
        tests: { description: The criteria of the case's reviews as they stand for this person. }
        duties: { description: "The ids of the outstanding steps that are about this person, if there are several subjects." }
    FamilyMember:
      x-record: org.candour.api.cases.family.FamilyResponse$Member
      properties:
        member: { description: The person's id within the case. }
        name: { description: "Their name, or a description if it is not known." }
        relationship: { description: "Their relationship to the subject, as text." }
    MergedChronology:
      x-record: org.candour.api.cases.family.ChronologyResponse
      properties:
        headline: { description: "How long before the incident a subject was last seen, or how many subjects have such a gap, or else the totals." }
        complete: { description: Whether the caller can read every chronology that has been sent. }
        incident: { description: "The first subject's incident, or else their death. `subjects` has each person's own." }
    MergedChronologySubject:
      x-record: org.candour.api.cases.family.ChronologyResponse$Subject
      properties:
        finding: { description: "How long before their incident they were last seen, if that is 4 weeks or more." }
    MergedChronologyEvent:
      x-record: org.candour.api.cases.family.ChronologyResponse$Event
      properties:
        agency: { description: The id of the agency or named organisation. }
        earliestDay: { description: "The date, or the first possible day of a partial date." }
        date: { description: The date as text. }
        comments: { description: "The policy's own columns, each with its heading." }
        subjectSeen: { description: Whether any subject was seen. Absent if the agency did not say. }
        whoSeen: { description: "The ids of the subjects who were seen, if the agency said which." }
        mentions: { description: The ids of the family members whose first name is in the text. }
    GenogramOmission:
      x-record: org.candour.api.cases.family.FamilyResponse$Omission
      description: A person or relationship that the genogram does not show.
    NoteScrutiny:
      description: Records a scrutineer's comment on a case. It is not binding, but a challenge asks for a response.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, note, text]
          properties:
            do: { type: string, enum: [note-scrutiny] }
            note: { type: string, enum: [observation, challenge, finding] }
            about:
              description: What a challenge is about, as either a decision's or document's step or a report's section. By default, the whole case.
              type: object
              required: [review]
              properties:
                review: { type: string }
                step: { type: string }
                section: { type: string }
            text: { type: string, maxLength: 20000 }
    Challenges:
      x-record: org.candour.api.assurance.scrutiny.ChallengesResponse
    Challenge:
      x-record: org.candour.api.assurance.scrutiny.ChallengesResponse$Item
      properties:
        blocks: { description: Whether its subject waits for the answer. A disagreement from an audit or the national Panel never blocks. }
        canDecideAgain: { description: Whether the caller can answer it with `decide-again`. }
        decidedAgain: { description: Whether its answer sent the decision back. }
    DecideAgain:
      description: Answers a disagreement from an audit or the national Panel by sending the decision back. Refused once work on a full review has begun.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, place, text]
          properties:
            do: { type: string, enum: [decide-again] }
            place: { type: integer, format: int64, minimum: 1, description: The sequence number of the challenge's entry. }
            text: { type: string, maxLength: 20000 }
    RecordPanelDisagreement:
      description: Records that the national Panel disagrees with a decision that it was told of. For the business unit, if the policy has no step for the Panel's view.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, text]
          properties:
            do: { type: string, enum: [record-panel-disagreement] }
            review: { type: string, maxLength: 200 }
            text: { type: string, maxLength: 20000 }
    AnswerChallenge:
      description: Answers a challenge. For its subject's authors, the decision makers and the business unit. To a disagreement, it says that the decision stands.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, place, text]
          properties:
            do: { type: string, enum: [answer-challenge] }
            place: { type: integer, format: int64, minimum: 1, description: The sequence number of the challenge's entry. }
            text: { type: string, maxLength: 20000 }
    SettleDisagreement:
      description: |
        Settles a disagreement with one of the options, as the holder of the post that it was escalated to. A body
        settles it at a meeting instead: add it to the agenda and send `decide-item`. Requires `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, step, option]
          properties:
            do: { type: string, enum: [settle-disagreement] }
            review: { type: string, maxLength: 200 }
            step: { type: string, maxLength: 200 }
            option: { type: string, maxLength: 200 }
            answers: { $ref: "#/components/schemas/AnswerMap" }
    Agree:
      description: |
        Records one member's agreement to a body's endorsement, extension or settlement of a disagreement. It takes
        effect once as many members have agreed as the body's rule requires. Requires `If-Match`.
        `decide` is for a decision that the framework marks `without a meeting`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, step, act, to]
          properties:
            do: { type: string, enum: [agree] }
            review: { type: string, maxLength: 200, description: Absent for a case duty. }
            step: { type: string, maxLength: 200 }
            act: { type: string, enum: [endorse, extend, settle, decide] }
            to: { type: string, maxLength: 200, description: "The outcome, the option, or the rule of the limit to extend." }
            until: { $ref: "#/components/schemas/GivenDay" }
            reason: { type: string, maxLength: 20000, description: The reason for the extension. }
            answers: { $ref: "#/components/schemas/AnswerMap" }
    AnswerRecord:
      description: |
        Confirms or disputes an entry's record of a meeting. For anyone recorded as present. From the meeting's chair
        or the business unit, `right` confirms a member's entry, which then takes effect.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, place, answer]
          properties:
            do: { type: string, enum: [answer-record] }
            place: { type: integer, format: int64, minimum: 1, description: The sequence number of the entry that is based on the meeting. }
            answer: { type: string, enum: [right, confirmed, not-there, voted-otherwise] }
            text: { type: string, maxLength: 20000 }
    StartDelay:
      description: Records that a review is held up. It moves no deadline, and is refused while another delay is open. Business unit only.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, cause, since, reviewBy, reason]
          properties:
            do: { type: string, enum: [start-delay] }
            review: { type: string, maxLength: 200 }
            cause: { type: string, enum: [criminal-proceedings, inquest, court-proceedings, investigation, information, reviewer, other] }
            since: { $ref: "#/components/schemas/GivenDay", description: "From the referral, or the end of the last delay, to today." }
            reviewBy: { $ref: "#/components/schemas/GivenDay", description: In the next 12 months. It becomes a task. }
            reason: { type: string, maxLength: 20000, description: "The board may read it, so it is checked for identifying details." }
    ReviewDelay:
      description: Replaces the details of the open delay, including its review date. A different cause is refused, so end the delay and start another. Business unit only.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, cause, since, reviewBy, reason]
          properties:
            do: { type: string, enum: [review-delay] }
            review: { type: string, maxLength: 200 }
            cause: { type: string, enum: [criminal-proceedings, inquest, court-proceedings, investigation, information, reviewer, other] }
            since: { $ref: "#/components/schemas/GivenDay", description: "From the referral, or the end of the last delay, to today." }
            reviewBy: { $ref: "#/components/schemas/GivenDay", description: In the next 12 months. It becomes a task. }
            reason: { type: string, maxLength: 20000, description: "The board may read it, so it is checked for identifying details." }
    SetTargets:
      description: |
        Sets or removes the business unit's targets for steps that have no date. Business unit only. If one is refused,
        none is recorded. A target sends no email, makes nothing overdue and changes no deadline or figure.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, targets]
          properties:
            do: { type: string, enum: [set-targets] }
            targets:
              type: array
              minItems: 1
              items:
                type: object
                additionalProperties: false
                required: [review, step]
                properties:
                  review: { type: string, maxLength: 200 }
                  step: { type: string, maxLength: 200 }
                  "on": { $ref: "#/components/schemas/GivenDay", description: "From today to 5 years ahead. Omit it to remove the target." }
    EndDelay:
      description: Ends the open delay. Business unit only.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, ended]
          properties:
            do: { type: string, enum: [end-delay] }
            review: { type: string, maxLength: 200 }
            ended: { $ref: "#/components/schemas/GivenDay", description: From its start to today. }
    Delay:
      x-record: org.candour.api.cases.DelayResponse
      description: A period in which a review was held up. It moves no deadline.
      properties:
        reviewBy: { description: Absent if the delay was recorded only by answering a policy's own question. }
        ended: { description: Absent while the delay is open. }
    PassToArea:
      description: |
        Closes a case that another area has agreed to lead. Its steps close, its actions continue, and it is counted
        apart from referrals. Nothing is sent to that area. Business unit only. Requires `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, area, agreed]
          properties:
            do: { type: string, enum: [pass-to-area] }
            area: { type: string, maxLength: 200, description: The name of the other area. }
            theirReference: { type: string, maxLength: 200, description: The reference that it gave the case. }
            agreed: { $ref: "#/components/schemas/GivenDay", description: "The day on which it agreed, from the referral to today." }
    SetAside:
      description: |
        Marks the case as opened by mistake or as a duplicate. It stays in the audit trail, has no further tasks and
        is excluded from statistics. Business unit only. Requires `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, reason]
          properties:
            do: { type: string, enum: [set-aside] }
            instead: { type: string, maxLength: 200, description: "For a duplicate, the reference of the other case." }
            reason: { type: string, maxLength: 20000 }
    SetAsideReview:
      description: |
        Ends one of a case's reviews, because another replaces it or it was opened by mistake. It has no further tasks and is
        excluded from statistics. Business unit only, unless the policy no longer allows the review. Requires `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review]
          properties:
            do: { type: string, enum: [set-aside-review] }
            review: { type: string, maxLength: 200, description: The id of the review that ends. }
            instead: { type: string, maxLength: 200, description: The id of the review that replaces it. Omit it for a review that was opened by mistake. }
            reason: { type: string, maxLength: 20000, description: Required for a review that was opened by mistake. }
    Correct:
      description: |
        Corrects an earlier entry. `field` is a fact or question, `happened` with the correct date or time as `value`,
        or `withdrawn` with no value. Requires `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, place, field]
          properties:
            do: { type: string, enum: [correct] }
            place: { type: integer, format: int64, minimum: 1 }
            field: { type: string, maxLength: 200 }
            value: {}
    AccessEntry:
      description: A case access operation, selected by `do`.
      oneOf:
        - $ref: "#/components/schemas/AgreeAccess"
        - $ref: "#/components/schemas/RequestPanelAccess"
        - $ref: "#/components/schemas/GiveAccess"
        - $ref: "#/components/schemas/RefuseAccess"
        - $ref: "#/components/schemas/EndAccess"
        - $ref: "#/components/schemas/TakePart"
        - $ref: "#/components/schemas/EndPart"
        - $ref: "#/components/schemas/DeclareConflict"
        - $ref: "#/components/schemas/EndConflict"
        - $ref: "#/components/schemas/Declare"
      discriminator:
        propertyName: do
        mapping:
          agree-access: "#/components/schemas/AgreeAccess"
          request-panel-access: "#/components/schemas/RequestPanelAccess"
          give-access: "#/components/schemas/GiveAccess"
          refuse-access: "#/components/schemas/RefuseAccess"
          end-access: "#/components/schemas/EndAccess"
          take-part: "#/components/schemas/TakePart"
          end-part: "#/components/schemas/EndPart"
          declare-conflict: "#/components/schemas/DeclareConflict"
          end-conflict: "#/components/schemas/EndConflict"
          declare: "#/components/schemas/Declare"
    AgreeAccess:
      description: |
        Records one member's agreement to a response, if the policy lets a body decide access requests. It takes
        effect once as many members have agreed as the body's rule requires.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person, answer]
          properties:
            do: { type: string, enum: [agree-access] }
            person: { type: string, minLength: 1, maxLength: 80 }
            answer:
              type: string
              enum: [give, refuse, end]
            until: { $ref: "#/components/schemas/GivenDay" }
            reason: { type: string, maxLength: 20000 }
    RequestPanelAccess:
      description: |
        Requests access for a specialist, in a case that has a panel. Business unit only. It is decided like any other
        request. While the access lasts, they read the whole case, including hidden addresses, and are a guest at each
        of the panel's items on it. They count towards no quorum.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person, reason]
          properties:
            do: { type: string, enum: [request-panel-access] }
            person: { type: string, minLength: 1, maxLength: 80 }
            reason: { type: string, maxLength: 20000 }
            advocate: { type: boolean, description: "Whether they are the family's advocate. If so, the request is refused: invite them to the agenda item instead." }
    GiveAccess:
      description: Grants an access request, up to and including a given date.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person, until]
          properties:
            do: { type: string, enum: [give-access] }
            person: { type: string, minLength: 1, maxLength: 80 }
            until: { $ref: "#/components/schemas/GivenDay" }
    RefuseAccess:
      description: Refuses an access request.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person]
          properties:
            do: { type: string, enum: [refuse-access] }
            person: { type: string, minLength: 1, maxLength: 80 }
            reason: { type: string, maxLength: 20000 }
    EndAccess:
      description: Revokes granted access.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person]
          properties:
            do: { type: string, enum: [end-access] }
            person: { type: string, minLength: 1, maxLength: 80 }
            reason: { type: string, maxLength: 20000 }
    TakePart:
      description: |
        Adds an agency's representative to the case and gives them access. The business unit sets the agency's
        contact, who names the others.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person, agency]
          properties:
            do: { type: string, enum: [take-part] }
            person: { type: string, minLength: 1, maxLength: 80 }
            agency: { type: string, maxLength: 200 }
            contact: { type: boolean, default: false }
    EndPart:
      description: Removes an agency's representative from the case.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person, agency]
          properties:
            do: { type: string, enum: [end-part] }
            person: { type: string, minLength: 1, maxLength: 80 }
            agency: { type: string, maxLength: 200 }
    DeclareConflict:
      description: Declares a conflict of interest in the case. Users declare their own; the business unit or a chair can declare one for others.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person]
          properties:
            do: { type: string, enum: [declare-conflict] }
            person: { type: string, minLength: 1, maxLength: 80 }
            reason: { type: string, maxLength: 20000 }
    EndConflict:
      description: Ends a conflict of interest. Users cannot end their own.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person]
          properties:
            do: { type: string, enum: [end-conflict] }
            person: { type: string, minLength: 1, maxLength: 80 }
            reason: { type: string, maxLength: 20000 }
    Declare:
      description: Makes the declarations required to see papers, using the ids in `toDeclare`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person, declarations]
          properties:
            do: { type: string, enum: [declare] }
            person: { type: string, minLength: 1, maxLength: 80 }
            declarations: { type: array, maxItems: 100, items: { type: string, maxLength: 200 } }
    CaseFile:
      x-record: org.candour.api.cases.CaseResponse
      properties:
        tag: { description: "The ETag, without its quotation marks." }
        knownAt: { description: Entries recorded after this time are ignored. }
        about: { description: The instant at which lateness is evaluated. }
        obligations:
          description: "All outstanding case duties and review steps, soonest first."
        unseen:
          description: "Steps hidden here and in the journal until both of two mutually blind steps are completed."
        withheld: { description: The reasons why answers are withheld from journal entries. }
        papers: { description: "The papers of the case's reviews, including those that the caller may not read." }
        toDeclare: { description: "The declarations required before the case is shown. Until they are made, the other fields are empty." }
        names:
          description: "The names of the people that the case refers to, keyed by person id."
    CasePart:
      type: string
      enum: [facts, reviews, tests, steps, next, obligations, findings, meetings, papers, names]
    CaseParts:
      x-record: org.candour.api.cases.CasePartsResponse
      description: "The requested parts of a `CaseFile`. The reasons for hidden content are always included."
    ReviewParts:
      x-record: org.candour.api.cases.CasePartsResponse$OfReview
      description: "The requested parts of a `Review`."
      properties:
        progress:
          allOf: [{ $ref: "#/components/schemas/Progress" }]
          description: "Omitted unless the caller reads the review in full."
    CaseItselfParts:
      x-record: org.candour.api.cases.CasePartsResponse$OfItself
      description: "The requested parts of a `CaseItself`."
    CaseItself:
      x-record: org.candour.api.cases.CaseResponse$ItselfResponse
      description: "The case duties, which apply regardless of the reviews that follow. Absent if the framework has none."
      properties:
        framework: { description: "The version that they use, which is the one the case was opened under." }
        next:
          description: "The available actions, and the refused ones with reasons."
    CasePaper:
      x-record: org.candour.api.cases.CaseResponse$CasePaper
      description: "A review paper, with its sources and audience."
      properties:
        paper: { description: The id in the framework. }
        drawnFrom: { description: "A description of the sources of its answers." }
        seenBy: { description: "A description of who may see it. Empty if the framework does not say." }
        draftUntil: { description: "The name of the step until which it is a draft. Absent if it is not a draft." }
        restricted: { description: "Why the caller may not read the paper. Its answers are then withheld from the journal, except those given by the caller or their agency. Empty if the caller may read it." }
    Paper:
      x-record: org.candour.api.cases.PaperResponse
      description: The compiled content of a review paper.
      properties:
        answers: { description: "The source answers, in the order they were given." }
        partly: { description: Whether another rule withholds some of the sources from the caller. }
        columns: { description: "The columns of the merged entries. Empty if the paper merges none." }
        entries: { description: "The merged entries, earliest first, with undated ones last." }
        toDeclare: { description: "The declarations required before the case is shown. Until they are made, the other fields are empty." }
    PaperAnswers:
      x-record: org.candour.api.cases.PaperResponse$Answers
      properties:
        step: { description: "The id of the step, or “referral”." }
        undated: { description: "Whether the step was ticked off without a date. `happened` is then only the earliest possible day." }
        cameTo: { description: "The chosen answer, option or outcome, as text." }
        answers: { description: "Excludes the entries that are merged chronologically." }
    PaperAnswer:
      x-record: org.candour.api.cases.PaperResponse$Answer
      properties:
        answer: { description: "The answer, as text." }
    PaperEntry:
      x-record: org.candour.engine.access.MergedTable$Line
      properties:
        cells: { description: "One string per column." }
    CaseDeclaration:
      x-record: org.candour.api.cases.CaseResponse$DeclarationResponse
      properties:
        says: { description: The wording of the declaration. }
    UnseenStep:
      x-record: org.candour.api.cases.CaseResponse$UnseenStep
      description: "A step that the caller may not see yet, whether or not it has been completed."
    Fact:
      x-record: org.candour.api.cases.FactResponse
      properties:
        value:
          description: |
            true or false, an option id, a date or timestamp, an integer, text, a list of entries,
            `{"notKnown": true}`, `{"none": true}` or `{"erased": true}`. A partial date is a year and month, such as
            2019-03, or a year. Clients that request an API version without partial dates get `{"notKnown": true}`.
    Review:
      x-record: org.candour.api.cases.ReviewResponse
      properties:
        name: { description: "What the review is called. It follows the outcome, if the caller may know that." }
        delays: { description: Oldest first. Empty unless the caller reads the review in full. }
        delayReason: { description: The reason for the open delay. }
        targets: { description: "The business unit's targets, by step id. Absent if there are none, or the caller does not read the review in full." }
        framework: { description: The framework version that the review uses. }
        agency: { description: The referring agency. }
        next:
          description: "The available actions, and the refused ones with reasons."
        prohibits:
          description: "What is prohibited in this review for this case, and by which rule."
        progress:
          allOf: [{ $ref: "#/components/schemas/Progress" }]
          description: "Omitted unless the caller reads the review in full."
    NationalDeadline:
      x-record: org.candour.api.cases.ReviewResponse$NationalDeadlineResponse
      description: |
        When the national Panel may expect the report. Present only while a late referral makes that earlier than the policy's deadline.
        The steps, clock, tasks, reminders and figures follow it, unless the policy's deadline has been extended or release 1.3.0 or earlier opened the review.
      properties:
        localDue: { description: "The date that the policy alone would give." }
        countedFrom: { description: "The day the Panel was notified or, if that was not in time, the day the incident became known." }
    Progress:
      x-record: org.candour.api.cases.ProgressResponse
      description: A review's progress, as the case page shows it.
      properties:
        stages:
          description: "The stages in order. Empty if the review has none. A stage for agreeing actions is left out if none of its steps applies, because any review can have actions."
        phase: { description: "What the review has become, such as a practice review that is being drafted. Without a phase in the policy, it is the name that the outcome gave the review." }
    ProgressStage:
      x-record: org.candour.api.cases.ProgressResponse$StageResponse
      properties:
        workNotDone: { description: "Whether a decision skipped one of its steps without a reason, whatever its state." }
    ProgressOutcome:
      x-record: org.candour.api.cases.ProgressResponse$DecisionResponse
      description: The decision on what follows the referral.
      properties:
        awaiting: { description: The endorsements that have yet to be given. }
    ProgressClock:
      x-record: org.candour.api.cases.ProgressResponse$ClockResponse
      description: The statutory clock that is running.
      properties:
        headline: { description: "For example: Working day 9 of 15." }
        length: { description: The number of units from the start to the due date. }
        position: { description: The unit that today falls in. It exceeds `length` after the due date. }
    ProgressMilestone:
      x-record: org.candour.api.cases.ProgressResponse$MilestoneResponse
      properties:
        day: { description: "The step's planned date, or else its due date." }
    ProgressTask:
      x-record: org.candour.api.cases.ProgressResponse$NextTaskResponse
      description: "The task that Home and the case page name: the caller's most urgent, or else the one that the review is waiting for. `step` is the id of its step or, for work on a document, of that document or section."
    Closed:
      x-record: org.candour.api.cases.ReviewResponse$ClosedResponse
      description: "The step that ended a review, and its outcome. It may be the last step; if a step is open again, the review continues."
      properties:
        outcome: { description: The outcome's label. }
    ReviewType:
      x-record: org.candour.api.cases.ReviewResponse$TypeResponse
    Test:
      x-record: org.candour.api.cases.ReviewResponse$TestResponse
      description: A review criterion and its result. Results do not make the decision.
    EarlierNotice:
      x-record: org.candour.api.cases.StepResponse$EarlierNotice
      description: A notice that was given before its step was owed again, with its own date and deadlines.
    Step:
      x-record: org.candour.api.cases.StepResponse
      properties:
        subjects: { description: "The family ids of those whom it is about, if it concerns particular subjects." }
        earlierNotices: { description: "Oldest first. The step's other fields describe the latest notice." }
        taskName: { description: The name to show while the step is to be done. }
        doneName: { description: The name to show once it is completed. }
        guidance: { description: What the policy says about how to do the step. }
        kind: { type: string, enum: [obligation, decision, endorsement] }
        noLongerNeeded:
          description: "Whether a decision overtook the step. Its state is then `not-asked`, but it can still be recorded."
        skipped:
          allOf: [{ $ref: "#/components/schemas/SkippedStep" }]
          description: Present if a decision closed the step before it was done, and recorded that.
        doneOutside: { description: Whether it was done before the review was added to the service. }
        undated: { description: "Whether it was ticked off without a date. It then has no `met`." }
        place: { description: The sequence number of the entry that completed the step. }
        planned: { allOf: [ { $ref: "#/components/schemas/When" } ], description: "The latest planned date." }
        silence:
          allOf: [{ $ref: "#/components/schemas/Reason" }]
          description: "Why the step counts as answered although no answer was given in time."
        byAgency:
          description: "Each agency's answer, if every involved agency owes one. Empty if withheld from the caller."
    SkippedStep:
      x-record: org.candour.api.cases.StepResponse$SkippedResponse
      properties:
        notNeeded: { description: "Whether the decision says why the step was not needed. If false, the step was not done, which is a departure from procedure in a review." }
        reason: { description: "Why it was not needed, if the caller may read the decision's answers." }
    StepOutcome:
      x-record: org.candour.api.cases.StepResponse$OutcomeResponse
    Offer:
      x-record: org.candour.api.cases.OfferResponse
      properties:
        open: { description: Whether the action is currently allowed. }
        skips: { description: "For a decision, the steps that it would close before they are done." }
    OfferSkip:
      x-record: org.candour.api.cases.OfferResponse$SkipResponse
      properties:
        answer: { description: "The id under which to say why the step was not needed, as text in the decision's `answers`. It is optional, and `correct` can supply it later." }
    OfferChoice:
      x-record: org.candour.api.cases.OfferResponse$ChoiceResponse
    Ask:
      x-record: org.candour.api.cases.QuestionResponse
      properties:
        kind: { type: string, enum: [yes-no, web-address, choice, day, moment, number, money, person, text, narrative, document, cases, group, chronology] }
        options: { type: array, items: { $ref: "#/components/schemas/StepOutcome" } }
        none: { description: "The label for an explicit answer of none. If absent, none is not accepted." }
        open: { description: "Whether a bare yes or no is refused." }
        parts:
          description: The questions for each entry of a group.
        personal: { description: "Whether the answer is personal data, stored separately so that it can be lawfully erased." }
        onlyFor: { description: "The options that the question applies to. Empty means all." }
    AskPart:
      x-record: org.candour.api.cases.QuestionResponse$PartResponse
      properties:
        kind: { type: string, enum: [yes-no, web-address, choice, day, moment, number, money, person, text, narrative, document, cases, group, chronology] }
        options: { type: array, items: { $ref: "#/components/schemas/StepOutcome" } }
        open: { description: "Whether a bare yes or no is refused." }
        needed: { description: "Whether each entry requires an answer, which can be not known." }
    FindingToSee:
      x-record: org.candour.api.cases.CaseResponse$FindingToSee
      description: "A finding that needs attention, with the entry that it concerns."
    MeetingLink:
      x-record: org.candour.api.cases.CaseResponse$MeetingLink
    Journal:
      x-record: org.candour.api.cases.JournalResource$Journal
    Readings:
      x-record: org.candour.api.cases.access.AccessLogResponse
    ReadingRow:
      x-record: org.candour.api.cases.access.AccessLogResponse$Row
      properties:
        name: { description: "The user's name, or a note that they have no role in the partnership." }
        capacity: { description: "The user's roles at the time, as text." }
        part: { description: "The part accessed: the paper's name in the framework, or the entry that attached the file. Absent for the whole resource." }
        refused: { description: Whether access was denied. }
    AgencyReturn:
      x-record: org.candour.api.cases.returns.ReturnResponse
      properties:
        name: { description: The step's name. }
        answers: { type: array, description: "The possible responses. Empty if the step is simply answered or not.", items: { $ref: "#/components/schemas/StepOutcome" } }
        readers: { description: The roles and bodies that will be able to read the return once it is sent. }
        words: { description: Additional text from the business unit. }
        saved: { description: Draft answers that have not been sent. }
        agreedFirst: { description: "Whether a manager of the agency who did not write the return must approve it before it is sent." }
        colleagues: { description: The people who can be asked to approve it. }
    Colleague:
      x-record: org.candour.application.cases.returns.ReturnView$Colleague
    ManagersWord:
      x-record: org.candour.api.cases.returns.ReturnResponse$ApprovalRequestResponse
      description: The request for a manager's approval.
      properties:
        theirs: { description: Whether the caller is the manager who was asked. }
        answer: { description: "The id of the agency's proposed response." }
        handedBack: { description: "The manager's reason for handing the return back. Absent while approval is pending." }
    SavedAnswer:
      x-record: org.candour.api.cases.returns.ReturnResponse$SavedResponse
      properties:
        value: { description: "In the same format as a case's facts." }
        by: { description: Who last edited the answer. }
        seen: { description: "The answer's revision count. Send it back when replacing the answer." }
    SentReturn:
      x-record: org.candour.api.cases.returns.ReturnResponse$SentResponse
      properties:
        place: { description: The sequence number of its journal entry. }
        when: { type: string }
        answer: { description: "The agency's response, as text." }
        read: { description: "When a decision maker first read the return. If absent, it can still be withdrawn." }
    Files:
      x-record: org.candour.api.cases.files.AbstractFilesResource$AttachmentListResponse
    AttachedFile:
      x-record: org.candour.api.cases.files.AttachmentResponse
      properties:
        file: { description: The file's id. }
        sentBy: { description: "Who sent the referral, uploaded return or reply that brought the file. Absent if the file was attached by itself." }
        sentOn: { description: "The date of that referral, return or reply." }
        place: { description: "The sequence number of the entry that attached the file. To erase the file, erase that entry's `file` answer." }
        unreadable: { description: "True if the service could not read the file's text, and otherwise absent. The file can still be downloaded." }
        hiddenContent: { description: "What the file holds and does not show. Absent if there is nothing, or if the file has yet to be inspected." }
        copy: { description: "True if the caller downloads a PDF without that content, and otherwise absent. `type`, `length` and `sha256` describe the original." }
        name: { description: "The file name. Absent after erasure." }
        type: { description: "The file type, detected from the content.", example: application/pdf }
        length: { description: The size in bytes. }
        sha256: { description: "The hex SHA-256 of the file. Absent after erasure." }
        review: { description: "The review of the step that the file belongs to. Absent for a file on a case or meeting as a whole." }
        agency: { description: "The agency, for a step that each involved agency answers." }
        by: { description: Who uploaded the file. }
        earlier: { description: "Earlier versions, newest first." }
    HiddenContent:
      x-record: org.candour.api.cases.files.AttachmentResponse$HiddenContentResponse
      description: One kind of content that a file holds and does not show. A file's properties, such as its author, do not count.
      properties:
        says: { description: "What it is, and how to remove it." }
        stopsPublication: { description: "Whether a file that has it is refused for publication." }
    DeclarationNames:
      x-record: org.candour.api.cases.DeclarationResponse
    CaseLinks:
      x-record: org.candour.api.cases.links.CaseLinksResource$CaseLinksResponse
    CaseLink:
      x-record: org.candour.api.cases.links.CaseLinksResource$CaseLinksResponse$LinkResponse
    CaseLinkChange:
      oneOf:
        - $ref: "#/components/schemas/LinkCase"
        - $ref: "#/components/schemas/UnlinkCase"
      discriminator:
        propertyName: do
        mapping:
          link: "#/components/schemas/LinkCase"
          unlink: "#/components/schemas/UnlinkCase"
    LinkCase:
      type: object
      required: [do, reference, reason]
      additionalProperties: false
      properties:
        do: { type: string, enum: [link] }
        reference: { type: string, maxLength: 200, description: The other case. }
        reason: { type: string, enum: [same-family, same-incident, same-setting, other] }
    UnlinkCase:
      type: object
      required: [do, reference]
      additionalProperties: false
      properties:
        do: { type: string, enum: [unlink] }
        reference: { type: string, maxLength: 200, description: The other case. }
    AgencyQuestions:
      x-record: org.candour.api.cases.questions.QuestionsResponse
    AgencyQuestion:
      x-record: org.candour.api.cases.questions.QuestionsResponse$QuestionResponse
      properties:
        step: { description: The step of the return that it is about. }
        missedOn: { description: "The first due date that had already passed when it was changed. Absent if there is none." }
        status: { description: "`lapsed` means that the case ended without a reply. One can still be sent." }
    AgencySearchChange:
      x-record: org.candour.api.cases.questions.QuestionsResponse$ChangeResponse
    AgencyQuestionReply:
      x-record: org.candour.api.cases.questions.QuestionsResponse$ReplyResponse
      properties:
        files: { description: The numbers of the entries that attached its files. }
    ReplyUpload:
      x-record: org.candour.api.cases.questions.QuestionsResource$ReplyUploadResponse
    AgencyQuestionEntry:
      type: object
      required: [agencies]
      additionalProperties: false
      properties:
        agencies: { type: array, items: { type: string } }
        searchAgain: { type: boolean, description: "Asks agencies that have sent a return to search again, and shows them the family as it is now. So does any question to an agency that sent a nil return." }
        text: { type: string, maxLength: 20000, description: "Required unless `searchAgain` is true, which has standard wording." }
        dueOn: { type: string, format: date, description: "Required unless `searchAgain` is true, which allows 3 working days." }
    AgencyQuestionChange:
      type: object
      required: [do]
      additionalProperties: false
      properties:
        do: { type: string, enum: [reply, restrict, chase, change-date, withdraw] }
        dueOn: { type: string, format: date, description: "Required for `change-date`. The agency is emailed, as it is for `withdraw`." }
        text: { type: string, maxLength: 20000, description: "The reply. It is optional if `holdsInformation` is false, or is true and there is a file." }
        holdsInformation: { type: boolean, description: "Required if the question's cause is `correction` or `search`, or the agency sent a nil return. Only false confirms a nil return." }
        givenBy: { type: string, description: "Who gave the reply, if the business unit records it." }
        restricted: { type: boolean, description: "Whether the reply and its files are restricted. The default is false for `reply` and true for `restrict`." }
        files:
          type: array
          items:
            type: object
            required: [upload]
            additionalProperties: false
            properties:
              upload: { type: string, maxLength: 2000, description: A token from `uploadReplyFile`. }
    Log:
      x-record: org.candour.api.cases.log.LogResponse
    LogEntry:
      x-record: org.candour.api.cases.log.LogResponse$EntryResponse
      properties:
        promised: { description: "The date that was promised in a call that chased a task." }
        toDo: { description: "If its entry is withdrawn, an open to-do is listed as a note that has no text." }
        corrections: { description: "The last correction by each person who corrected the entry, oldest first. Absent if no one has." }
    LogCorrection:
      x-record: org.candour.api.cases.log.LogResponse$CorrectionResponse
    LogEmail:
      x-record: org.candour.api.cases.log.LogResponse$EmailResponse
      properties:
        inPapers: { description: "The ids of the attachments whose content is already among the general files of the case." }
    LogToDo:
      x-record: org.candour.api.cases.log.LogResponse$ToDoResponse
      properties:
        forAnyone: { description: "Whether its owner has left the business unit or cannot open the case." }
    LogUpload:
      x-record: org.candour.api.cases.log.LogResource$UploadResponse
    PackFiles:
      x-record: org.candour.api.cases.files.PackFilesResource$PackFilesResponse
    NewLogEntry:
      type: object
      required: [kind]
      additionalProperties: false
      properties:
        kind: { type: string, enum: [call, email, note] }
        with: { type: string, maxLength: 200, description: "Who it was with. Required for a call, and for an email without `upload`." }
        "on": { type: string, format: date, description: "The day of a call, or of an email without `upload`. The default is today." }
        text: { type: string, maxLength: 20000, description: "Required, except for a saved email or a private to-do. A private note takes 10,000 characters." }
        readers: { type: string, enum: [business-unit, whole-case, only-me], description: "The default is `business-unit` for its members, and `only-me` for anyone else." }
        upload: { type: string, maxLength: 2000, description: "The token from `uploadLogEmail`. The kind must be `email`, and the readers `business-unit`." }
        toDo:
          type: object
          description: Only the business unit reads it. It is private if the entry is, or if the caller is outside the business unit.
          required: [what, due]
          additionalProperties: false
          properties:
            what: { type: string, maxLength: 200 }
            person: { type: string, description: Someone in the business unit who can open the case. The default is the caller. }
            due: { type: string, format: date }
        pin: { type: boolean, description: Whether to pin it as “Where we are”. }
        matchReason: { type: string, maxLength: 20000, description: Why words that may identify a person can be shared. }
    LogPin:
      type: object
      required: [place]
      additionalProperties: false
      properties:
        place: { type: integer, format: int64, minimum: 1, description: The place of the entry. }
        pinned: { type: boolean, default: true }
    ToDoChange:
      type: object
      required: [place]
      additionalProperties: false
      properties:
        place: { type: integer, format: int64, minimum: 1, description: "The place of the to-do, which a change does not alter." }
        person: { type: string, description: Someone in the business unit who can open the case. }
        due: { type: string, format: date, description: Today or a later date. }
    ToDoPlace:
      type: object
      required: [place]
      additionalProperties: false
      properties:
        place: { type: integer, format: int64, minimum: 1, description: The place of the to-do. }
    LogAttachment:
      type: object
      required: [file]
      additionalProperties: false
      properties:
        file: { type: string, description: The id of the attachment. }
        matchReason: { type: string, maxLength: 20000, description: Why words that may identify a person can be shared. }
    PackFileChoice:
      type: object
      required: [place]
      additionalProperties: false
      properties:
        place: { type: integer, format: int64, minimum: 1, description: The place of the file. }
        included: { type: boolean, default: false }
    SharedNotes:
      x-record: org.candour.api.cases.notes.SharedNotesResource$SharedNotesResponse
    SharedNote:
      x-record: org.candour.api.cases.notes.SharedNotesResource$SharedNotesResponse$NoteResponse
      properties:
        corrections: { description: "The last correction by each person who corrected the note, oldest first. Absent if no one has." }
    SharedNoteEntry:
      type: object
      required: [text]
      additionalProperties: false
      properties:
        text: { type: string, maxLength: 20000 }
        matchReason: { type: string, maxLength: 20000, description: Why words that may identify a person can be shared. }
    CaseChangedProblem:
      allOf:
        - $ref: "#/components/schemas/Problem"
        - type: object
          required: [current]
          properties:
            current: { $ref: "#/components/schemas/CaseFile" }
